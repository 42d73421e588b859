/** What is counted for the figures of a step. */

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
