// How is a drill played beside the page?
//
// The page sends a request as bytes, and gets the reply as bytes, or a text that says what went wrong.
// A line that was typed beside a lesson comes the same way, as the only item of an array.
// Any other script sends `{ id, call, args }` and gets `{ id, value }` or `{ id, error }`; web/TESTIDS.md
// lists the calls. Messages are answered in their order, and the run stays in memory between them.

const loaded = import("./slotscope-drills.js").then(async (drills) => (await drills.default(), drills));

onmessage = async ({ data }) => {
  const isPage = data instanceof Uint8Array || Array.isArray(data);
  try {
    const { serve, obey, shelf, report, peek } = await loaded;
    if (isPage) return postMessage(Array.isArray(data) ? obey(data[0]) : serve(data));
    postMessage({ id: data.id, value: JSON.parse({ shelf, report, peek }[data.call](...data.args)) });
  } catch (error) {
    postMessage(isPage ? String(error) : { id: data.id, error: String(error) });
  }
};
