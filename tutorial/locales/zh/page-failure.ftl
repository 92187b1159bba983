## Shown when the page cannot start. The bundler writes every language into index.html.

intro = 亲手弄坏一个 Redis 集群，看它怎样工作。集群就在这个网页里运行，需要 JavaScript 和 WebAssembly。
cannot-start =
    .script = JavaScript 已关闭。
    .wasm = 这个浏览器没有 WebAssembly，或者关闭了它。
    .file = 直接打开本地文件时，页面无法运行。请用 Web 服务器托管这个文件夹，例如 { $command }。
    .start = 网页没能启动。请刷新页面，或换一个浏览器。
    .old = 浏览器版本过低，页面可能显示不全。请使用 Chrome/Edge 111、Firefox 121、Safari 16.4 或更高版本。

## Shown in every language after a panic.

panic-title = Slotscope 停止了
panic-advice = 这是程序的错误，与你的操作无关。请刷新页面；复制过的链接仍保存着这次运行。
panic-reload = 刷新
