/** When each run has reached its goal, and which of two has won. */
import { PROCESS } from "../common/playback.js";
import { informedAndUp, lastArrival } from "../explain/tally.js";
import { nameOf } from "./settings.js";
import { time } from "./words.js";

/**
 * When all that run had heard the rumor or, among members, had declared all crashed ones failed, ms; null if they have not yet.
 *
 * @param members whether the run is of SWIM
 */
export function finishOf(playback, members) {
  if (!members) {
    return playback.up > 0 && informedAndUp(playback) === playback.up ? lastArrival(playback) : null;
  }
  const down = playback.process.filter((process) => process === PROCESS.down).length;
  const known = playback.process.every((process, member) => playback.failing[member] === (process === PROCESS.down ? playback.n - down : 0));
  if (playback.convictions === 0 || !known) {
    return null;
  }
  const { convictions } = playback.curves;
  let at = Math.ceil(playback.now / convictions.step) * convictions.step;
  while (at > 0 && convictions.valueAt(at - convictions.step) === playback.convictions) {
    at -= convictions.step;
  }
  return at;
}

/** The side, 0 or 1, that has finished first by the times that are shown; -1 if none has. */
export function winnerOf(finishes) {
  const [a, b] = finishes.map((finish) => finish ?? Infinity);
  return finishes.length < 2 || a === b || time(a) === time(b) ? -1 : a < b ? 0 : 1;
}

/** The result of a comparison as a sentence; "" while neither side has finished. */
export function resultOf(finishes, settings, members) {
  const goal = members ? "all knew of the crash" : "all had heard";
  const winner = winnerOf(finishes);
  if (winner < 0) {
    return finishes.length < 2 || finishes.includes(null) ? "" : `A tie: ${goal} after ${time(finishes[0])} on both sides.`;
  }
  const [first, second] = [winner, 1 - winner].map((side) => `${"AB"[side]} (${nameOf(settings[side].protocol)})`);
  const other = finishes[1 - winner];
  return `${first} wins: ${goal} after ${time(finishes[winner])}. ${second} ${other === null ? "has not finished" : `took ${time(other)}`}.`;
}
