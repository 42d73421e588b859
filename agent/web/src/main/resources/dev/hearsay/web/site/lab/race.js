/** When each run has reached its goal, and which of two has won. */
import { PROCESS } from "../common/playback.js";
import { nameOf, partnersOf } from "./settings.js";
import { time } from "./words.js";

/**
 * When all that run had heard the rumor or, among members, had declared all crashed ones failed, ms; null if they have not yet.
 *
 * @param members whether the run is of SWIM
 */
export function finishOf(playback, members) {
  if (!members) {
    return playback.allHeardAt;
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

/** Says so if two kinds of gossip differ in their partners a round, which outweighs the kind; otherwise "". */
export function handicapOf(settings) {
  const [a, b] = settings.map(partnersOf);
  return a && b && a !== b && settings[0].protocol !== settings[1].protocol
    ? ` The race is uneven: in each round, A calls ${a} and B calls ${b}. Set the fan-out to ${Math.min(a, b)} to make it even.` : "";
}

/** The result of a comparison as a sentence; "" while neither side has finished. @param goal what the winner has reached, in words */
export function resultOf(finishes, settings, goal) {
  const winner = winnerOf(finishes);
  if (winner < 0) {
    return finishes.length < 2 || finishes.includes(null) ? "" : `A tie: ${goal} after ${time(finishes[0])} on both sides.`;
  }
  const [first, second] = [winner, 1 - winner].map((side) => `${"AB"[side]} (${nameOf(settings[side].protocol)})`);
  const other = finishes[1 - winner];
  return `${first} wins: ${goal} after ${time(finishes[winner])}. ${second} ${other === null ? "has not finished" : `took ${time(other)}`}.`;
}
