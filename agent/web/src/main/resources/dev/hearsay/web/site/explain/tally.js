/** What is counted for the figures of a step. */
import { PROCESS, RUMOR } from "../common/playback.js";

/** How many of those that run have heard the rumor. */
export function informedAndUp(playback) {
  let count = 0;
  for (let i = 0; i < playback.n; i++) {
    count += playback.process[i] === PROCESS.up && playback.rumor[i] !== RUMOR.none ? 1 : 0;
  }
  return count;
}

/** When the last one so far has heard it, ms. */
export function lastArrival(playback) {
  let last = 0;
  playback.eachArrival((ms) => {
    last = Math.max(last, ms);
  });
  return last;
}

/** When so many had heard it, ms; undefined if they have not yet. */
export function arrivalOf(playback, count) {
  const times = [];
  playback.eachArrival((ms) => times.push(ms));
  return times[count - 1];
}
