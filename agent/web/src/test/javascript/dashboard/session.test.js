import assert from "node:assert/strict";
import test from "node:test";

// What a session listens to of the page it is in.
globalThis.document = Object.assign(new EventTarget(), { hidden: false });
globalThis.addEventListener = () => {};
const { ApiError } = await import("../../site/dashboard/api.js");
const { Session } = await import("../../site/dashboard/session.js");
const { emptyState } = await import("../../site/dashboard/store.js");

/** An agent without members, whose stream says something only when the test does. */
class Agent {
  joining = false;

  async open(path) {
    const start = (stream) => (this.stream = stream);
    return new Response(path.includes("past") ? "" : new ReadableStream({ start }));
  }

  async get(path) {
    if (this.joining && path === "/v1/members") {
      throw new ApiError(503, "unavailable", "the agent is still joining: try again");
    }
    return { phase: this.joining ? "searching" : "ready", members: [], suspicions: [], coordinates: [] };
  }

  speak() {
    this.stream.enqueue(new TextEncoder().encode(": still here\nid: a.1\n\n"));
  }
}

/** A live session in virtual time. `after` lets that time pass, and returns the connection's phase. */
async function live(t) {
  t.mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"], now: 1e12 });
  const after = async (millis) => {
    t.mock.timers.tick(millis);
    await new Promise(setImmediate);
    return state.connection.phase;
  };
  const [agent, state] = [new Agent(), emptyState()];
  new Session(agent, state, { mark() {} }, { say() {} }).start();
  assert.equal(await after(0), "live");
  return { agent, state, after };
}

test("the page knows within 5 s that its agent is frozen, and is live again with its next word", async (t) => {
  const { agent, state, after } = await live(t);
  for (let i = 0; i < 10; i++) {
    agent.speak();
    assert.deepEqual([await after(0), await after(1500)], ["live", "live"]);
  }
  assert.equal(await after(3000), "away");
  assert.equal(Date.now() - state.connection.since, 4500);
  agent.speak();
  assert.equal(await after(0), "live");
});

test("an agent that is back and still joining is neither silent nor live", async (t) => {
  const { agent, state, after } = await live(t);
  agent.joining = true;
  agent.stream.error(new Error("killed"));
  assert.equal(await after(0), "away");
  assert.deepEqual([await after(1200), state.health.phase], ["connecting", "searching"]);
  assert.equal(await after(4000), "away", "it is frozen while it joins");
  agent.speak();
  assert.equal(await after(0), "connecting");
  agent.joining = false;
  assert.equal(await after(2000), "live");
});
