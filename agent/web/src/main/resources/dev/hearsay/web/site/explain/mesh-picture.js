/** Draws the GossipSub scene. All lengths are in the units of the engine's places, on a square of SIDE. */
import { addMark, drawNode } from "../common/glyphs.js";

export const SIDE = 1000;

const RADIUS = 19;
const LINKS = { open: { colour: "blank", width: 2, alpha: 0.6 }, mesh: { colour: "alive", width: 5, alpha: 0.7 } };

/** The legend's marks that only this scene has, as functions of (context, middle, palette). */
export const MESH_MARKS = {
  open: (context, middle, palette) => drawLink(context, [0, middle], [2 * middle, middle], "open", palette),
  mesh: (context, middle, palette) => drawLink(context, [0, middle], [2 * middle, middle], "mesh", palette),
  witness: (context, middle, palette) => drawFrame(context, [middle, middle], middle * 0.7, palette),
};

/** Draws the playback as it is at that moment, ms. */
export function drawMesh(context, playback, now, palette) {
  const { places, links, copies, holders, opinions, forger, witness, forgeries } = playback;
  for (const { a, b, state } of links.values()) {
    drawLink(context, places[a], places[b], state, palette);
  }
  for (const { from, to, at, takes, valid } of copies) {
    const share = (now - at) / takes;
    drawCopy(context, places[from].map((start, axis) => start + share * (places[to][axis] - start)), valid, palette);
  }
  places.forEach(([x, y], peer) => {
    const exposed = peer === forger && forgeries > 0;
    const radius = exposed ? 1.7 * RADIUS : RADIUS;
    context.beginPath();
    context.arc(x, y, radius + 3, 0, 2 * Math.PI);
    context.fillStyle = palette.card;
    context.fill();
    if (exposed) {
      drawNode(context, x, y, radius, "member", { suspect: 0, failed: 1 }, palette);
    } else {
      drawNode(context, x, y, radius, holders.has(peer) ? "tells" : "blank", null, palette);
    }
  });
  drawFrame(context, places[witness], 1.5 * RADIUS, palette);
  const score = opinions.get(witness)?.score;
  if (score < 0) {
    drawScore(context, places[forger], score, palette);
  }
}

function drawLink(context, from, to, state, palette) {
  const { colour, width, alpha } = LINKS[state];
  context.beginPath();
  context.moveTo(...from);
  context.lineTo(...to);
  context.strokeStyle = palette[colour];
  context.lineWidth = width;
  context.globalAlpha = alpha;
  context.stroke();
  context.globalAlpha = 1;
}

function drawCopy(context, [x, y], valid, palette) {
  context.beginPath();
  if (valid) {
    addMark(context, "dot", x, y, 10, 1, 0);
    context.fillStyle = palette.packets[0];
    context.fill();
  } else {
    addMark(context, "cross", x, y, 12, 0, 0);
    context.strokeStyle = palette.failed;
    context.lineWidth = 6;
    context.stroke();
  }
}

function drawFrame(context, [x, y], half, palette) {
  context.strokeStyle = palette.text;
  context.lineWidth = 3;
  context.strokeRect(x - half, y - half, 2 * half, 2 * half);
}

function drawScore(context, [x, y], score, palette) {
  const label = [`−${-score}`, x, y - 2.4 * RADIUS];
  context.font = "600 34px system-ui, sans-serif";
  context.textAlign = "center";
  context.lineJoin = "round";
  context.lineWidth = 10;
  context.strokeStyle = palette.card;
  context.strokeText(...label);
  context.fillStyle = palette.failed;
  context.fillText(...label);
}
