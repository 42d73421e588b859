/** What the explainer counts. Run by PagesTest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { KIND, Playback, PROCESS } from "../../site/common/playback.js";
import { arrivalOf, lastArrival } from "../../site/explain/tally.js";

test("whoever has heard the rumor and crashed does not count", () => {
  const playback = new Playback(4);
  const hears = (at, node) => [KIND.rumor, at, node, 1, -1, 0];
  playback.push(new Float64Array([...hears(0, 0), ...hears(10, 1), ...hears(20, 2), KIND.process, 30, 0, PROCESS.down, 0, 0]));
  playback.seek(25);
  assert.equal(playback.informedAndUp, 3);
  playback.seek(30);
  assert.equal(playback.informedAndUp, 2);
  assert.equal(lastArrival(playback), 20);
  assert.deepEqual([2, 3, 4].map((count) => arrivalOf(playback, count)), [10, 20, undefined]);
});

test("a counter rises with time, and falls when time is turned back", () => {
  const playback = new Playback(2);
  playback.push(new Float64Array([KIND.counter, 10, 1, 1, 0, 0, KIND.counter, 20, 1, 300, 0, 0]));
  playback.seek(20);
  assert.deepEqual([...playback.counter], [0, 301]);
  playback.seek(15);
  assert.deepEqual([...playback.counter], [0, 1]);
});
