// Types for `worker.js` and `job-worker.js`, which `cargo lab-test javascript` checks.

// The bundler defines these at the top of the service worker.
declare const BUILD: string;
declare const FILES: string[];
declare const PAGES: string[];

// The bindings that wasm-bindgen generates from `src/main.rs`.
declare module "*/slotscope-web.js" {
  interface Files {
    remaining(): number;
    nextFile(): string | undefined;
    nextChunk(): Uint8Array | undefined;
  }
  export default function init(options: { module_or_path: WebAssembly.Module }): Promise<unknown>;
  export function handleRequest(request: Uint8Array, files: Files): Uint8Array;
}
