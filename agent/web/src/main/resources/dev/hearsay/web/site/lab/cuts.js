/** The groups into which partitions have split a run. Partitions add up until a heal, as in the engine. */

/** The last answer for each track, because every frame asks. */
const known = new WeakMap();

/**
 * {count, groups} at a moment, ms. `groups` has a number for each node, and only nodes with equal numbers reach each other.
 * It is 0 for those that no partition has named.
 */
export function groupsOf(track, now) {
  const done = track.actions.filter((action) => action.at <= now && !track.refused.some((one) => one.action === action));
  const cuts = done.slice(done.findLastIndex((action) => action.do === "heal") + 1).filter((action) => action.do === "partition");
  let last = known.get(track);
  if (last?.cuts.length !== cuts.length || last.cuts.some((cut, i) => cut !== cuts[i])) {
    const groups = split(track.settings.n, cuts);
    last = { cuts, groups, count: new Set(groups).size };
    known.set(track, last);
  }
  return last;
}

function split(n, cuts) {
  const named = new Array(n).fill("");
  cuts.forEach((cut, i) => new Set(cut.nodes).forEach((node) => {
    named[node] += `${i} `;
  }));
  // In the order of the cuts, so that a group keeps its number when another one is cut off.
  const numbers = new Map([["", 0]]);
  for (const node of cuts.flatMap((cut) => cut.nodes)) {
    if (!numbers.has(named[node])) {
      numbers.set(named[node], numbers.size);
    }
  }
  return Uint32Array.from(named, (name) => numbers.get(name));
}
