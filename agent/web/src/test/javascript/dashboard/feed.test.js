import assert from "node:assert/strict";
import test from "node:test";

// What a stream listens to of the page it is in.
globalThis.document = Object.assign(new EventTarget(), { hidden: false });
globalThis.addEventListener = () => {};
globalThis.removeEventListener = () => {};
const { Feed } = await import("../../site/dashboard/feed.js");

/** An agent whose streams stand, and on which nothing happens until one breaks. */
class QuietAgent {
  breaks = () => {};

  async open(path, { signal }) {
    const body = new ReadableStream({
      start: (stream) => {
        this.breaks = () => stream.error(new Error("the cable"));
        signal.addEventListener("abort", () => stream.error(new Error("stopped")));
      },
    });
    return new Response(body);
  }
}

/** A feed that notes what it hears, and tells when the stream stands, or is lost. */
function listening(agent) {
  const heard = [];
  const waiting = { opened: () => {}, lost: () => {} };
  const feed = new Feed(agent, ["state"], {
    opened: () => waiting.opened(),
    took: (events) => heard.push(...events.map((event) => event.event)),
    lost: () => waiting.lost(),
  });
  const until = (what) => new Promise((resolve) => (waiting[what] = resolve));
  return { feed, heard, until };
}

test("who stops a stream, and comes back to it, has missed nothing", async () => {
  const { feed, heard, until } = listening(new QuietAgent());
  for (let visit = 0; visit < 3; visit++) {
    const opened = until("opened");
    feed.start();
    await opened;
    feed.stop();
  }
  assert.deepEqual(heard, []);
});

test("a stream that broke before the agent had told a place says that something may be missing", async () => {
  const agent = new QuietAgent();
  const { feed, heard, until } = listening(agent);
  const opened = until("opened");
  feed.start();
  await opened;
  const lost = until("lost");
  agent.breaks();
  await lost;
  const again = until("opened");
  await new Promise((resolve) => setImmediate(resolve));
  feed.retryNow();
  await again;
  feed.stop();
  assert.deepEqual(heard, ["gap"]);
});
