/** Marks the few who have not heard, who would be lost among those who have. */
import { diamond } from "../common/glyphs.js";
import { RUMOR } from "../common/playback.js";

/** The legend's mark, as a function of (context, middle, palette). */
export const STRAGGLER = (context, middle, palette) => mark(context, middle, middle, middle * 0.85, palette);

/** Draws a diamond in the place of each node that has not heard. */
export function markStragglers(context, stage, playback) {
  for (let node = 0; node < playback.n; node++) {
    if (playback.rumor[node] === RUMOR.none) {
      mark(context, stage.x[node], stage.y[node], Math.max(5 * stage.ratio, 2 * stage.radius), stage.palette);
    }
  }
}

function mark(context, x, y, radius, palette) {
  context.beginPath();
  diamond(context, x, y, radius);
  context.fillStyle = palette.failed;
  context.strokeStyle = palette.card;
  context.lineWidth = radius * 0.2;
  context.fill();
  context.stroke();
}
