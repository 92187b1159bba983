// Loads what the oldest supported browsers lack. Newer ones download nothing.

// Menus are popovers, which came with Safari 17 and Firefox 125.
if (!Object.hasOwn(HTMLElement.prototype, "popover")) import(new URL("../vendor/popover/index.js", import.meta.url).href);
