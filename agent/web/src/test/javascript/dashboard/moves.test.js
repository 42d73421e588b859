import assert from "node:assert/strict";
import test from "node:test";
import { Moves } from "../../site/dashboard/moves.js";

/* Each map is a text with one letter for each partition's owner, or a dash for none. */
function after(...maps) {
  const moves = new Moves();
  maps.forEach((version, at) => {
    const names = [...new Set(version.replaceAll("-", ""))].sort();
    const partitions = [...version].map((name) => (name === "-" ? [] : [names.indexOf(name)]));
    moves.take({ version, members: names.map((name) => ({ name })), partitions }, at);
  });
  return moves;
}

const balance = (moves) => moves.shares().map(({ name, gained, lost }) => `${name} +${gained} -${lost}`);

test("owners are compared by name, and reading the same map again keeps the change", () => {
  const moves = after("abca", "bbcc", "bbcc");
  assert.deepEqual(moves.changes, [{ at: 1, moved: 2, added: [], removed: ["a"] }]);
  assert.deepEqual(balance(moves), ["b +1 -0", "c +1 -0", "a +0 -2"]);
});

test("a map may lose its last member and get a first one", () => {
  assert.deepEqual(balance(after("aa", "--")), ["a +0 -2"]);
  assert.deepEqual(balance(after("--", "aa")), ["a +2 -0"]);
});

test("by owner, what a member kept and what it gained are one run each", () => {
  const moves = after("abcab", "bbcbb");
  const runs = moves.runs(moves.order(true)).map(({ former, owner, from, to }) => `${former}${owner} ${from}-${to}`);
  assert.deepEqual(runs, ["bb 0-2", "ab 2-4", "cc 4-5"]);
});
