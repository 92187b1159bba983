## Shown when the page cannot start. The bundler writes every language into index.html.

intro = Learn how a Redis Cluster works by breaking one. The cluster runs inside this page, and needs JavaScript and WebAssembly for it.
cannot-start =
    .script = JavaScript is switched off.
    .wasm = This browser has no WebAssembly, or it is switched off.
    .file = Browsers load neither for a page that was opened as a file. A web server has to hand out this folder, for example { $command }.
    .start = The page could not start. Please reload it, or try another browser.

## Shown in every language after a panic.

panic-title = Slotscope stopped
panic-advice = This is a fault of the program, not of yours. Reload the page; a copied link still holds the run.
panic-reload = Reload
