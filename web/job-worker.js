// Runs the page's WebAssembly module in a web worker. The other end is `src/platform/worker.rs`.
//
// The first message is the module, which the page has already downloaded and compiled. Every later one is
// `[request, files]`, and is answered in order: with the response as bytes, or with a string if the module failed.

// How many bytes of a file are in memory at a time.
const CHUNK_SIZE = 1 << 18;

// Implements the trait `worker::Files`. Only a worker may read files synchronously.
/** @param {File[]} files */
function readInChunks(files) {
  const reader = new FileReaderSync();
  /** @type {File | undefined} */
  let file;
  let offset = 0;
  return {
    remaining: () => files.length,
    nextFile() {
      [file, offset] = [files.shift(), 0];
      return file?.name;
    },
    nextChunk() {
      if (file && offset < file.size) return new Uint8Array(reader.readAsArrayBuffer(file.slice(offset, (offset += CHUNK_SIZE))));
    },
  };
}

/** @param {WebAssembly.Module} module */
async function instantiate(module) {
  const bindings = await import("./slotscope-web.js");
  await bindings.default({ module_or_path: module });
  return bindings;
}

onmessage = ({ data: module }) => {
  const loaded = instantiate(module);
  onmessage = async ({ data: [request, files] }) => {
    try {
      postMessage((await loaded).handleRequest(request, readInChunks(files)));
    } catch (error) {
      postMessage(String(error));
    }
  };
};

onmessageerror = () => postMessage("the worker could not receive a message");
