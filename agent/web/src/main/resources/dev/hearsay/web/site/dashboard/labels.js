/** Where texts stand in the picture, so that none is across another. Pure: who draws says how wide a text is. */

/** Least and most characters of a name that is cut: fewer would tell nothing, more nobody reads there. */
const LEAST = 4;
const MOST = 30;

/**
 * The box of a text whose middle should be there, always within the picture: {text, middle, baseline, left, right, top, bottom}.
 *
 * @param view {width, height, measure}: the picture's size, and a function that gives the width of a text, all in pixels
 */
export function boxOf(text, x, y, { width, height, measure }) {
  const half = measure(text) / 2 + 3;
  const middle = Math.max(half, Math.min(width - half, x));
  const baseline = Math.max(12, Math.min(height - 4, y));
  return { text, middle, baseline, left: middle - half, right: middle + half, top: baseline - 11, bottom: baseline + 3 };
}

/** Whether nothing is there yet. */
export function isFree(box, taken) {
  return !taken.some((other) => box.left < other.right && other.left < box.right && box.top < other.bottom && other.top < box.bottom);
}

/**
 * The boxes of names of groups, each at the first of its spots that is free; who finds none has no name: of two across each other
 * neither could be read.
 *
 * @param labels [{text, room: its width at most, spots: [{x, y}]}]
 * @param taken boxes where something is already; those that are found are added
 */
export function placeLabels(labels, taken, view) {
  const placed = [];
  for (const { text, room, spots } of labels) {
    const short = fitted(text, room, view.measure);
    const box = short === "" ? undefined : spots.map(({ x, y }) => boxOf(short, x, y, view)).find((each) => isFree(each, taken));
    if (box !== undefined) {
      taken.push(box);
      placed.push(box);
    }
  }
  return placed;
}

/** The text, or as much of its beginning and its end as has room: what tells "rack-17" from "rack-18" is at the end. "" for too little. */
export function fitted(text, room, measure) {
  const points = Array.from(text);
  if (points.length <= MOST && measure(text) <= room) {
    return text;
  }
  for (let kept = Math.min(points.length, MOST) - 1; kept >= LEAST - 1; kept--) {
    const end = Math.ceil(kept / 2);
    const short = `${points.slice(0, kept - end).join("")}…${points.slice(points.length - end).join("")}`;
    if (measure(short) <= room) {
      return short;
    }
  }
  return "";
}
