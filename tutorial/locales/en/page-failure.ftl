## Shown when the page cannot start. The bundler writes every language into index.html.

intro = Learn how a Redis Cluster works by breaking one. The cluster runs inside this page, and needs JavaScript and WebAssembly for it.
cannot-start =
    .script = JavaScript is switched off.
    .wasm = This browser has no WebAssembly, or it is switched off.
    .file = Browsers cannot run this page from a local file. Serve this folder with a web server, for example { $command }.
    .start = The page could not start. Please reload it, or try another browser.
    .old = This browser is too old, so parts of the page may be missing. Use Chrome or Edge 111, Firefox 121, Safari 16.4, or newer.

## Shown in every language after a panic.

panic-title = Slotscope stopped
panic-advice = This is a bug in Slotscope. Reload the page. If you copied a link to this run, the link still works.
panic-reload = Reload
