// The results of the class, as a file that a spreadsheet opens. The program writes it (`native/src/commands/class/results.rs`).

import { ask, lang, make, say } from "./parts.js";

/// Has the browser save who answered what so far.
export async function saveResults(key) {
  const heard = await ask(`results?lang=${lang()}`, key).catch(() => undefined);
  if (!heard) return alert(say("no-results"));
  const now = new Date();
  const day = [now.getFullYear(), now.getMonth() + 1, now.getDate()].map((n) => `${n}`.padStart(2, "0")).join("-");
  const href = URL.createObjectURL(new Blob([heard.csv], { type: "text/csv;charset=utf-8" }));
  make("a", { href, download: `slotscope-class-${day}.csv` }).click();
}
