/** Marks the few who have not heard, who would be lost among those who have. */
import { RUMOR } from "../common/playback.js";

/** The legend's mark, as a function of (context, middle, palette). */
export const STRAGGLER = (context, middle, palette) => ring(context, middle, middle, middle * 0.6, palette);

/** Draws a ring in the place of each node that has not heard. */
export function ringStragglers(context, stage, playback) {
  for (let node = 0; node < playback.n; node++) {
    if (playback.rumor[node] === RUMOR.none) {
      ring(context, stage.x[node], stage.y[node], Math.max(3.5 * stage.ratio, 1.35 * stage.radius), stage.palette);
    }
  }
}

function ring(context, x, y, radius, palette) {
  context.beginPath();
  context.arc(x, y, radius, 0, 7);
  context.fillStyle = palette.card;
  context.strokeStyle = palette.failed;
  context.lineWidth = radius * 0.45;
  context.fill();
  context.stroke();
}
