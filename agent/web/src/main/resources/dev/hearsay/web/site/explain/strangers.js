/** GossipSub, on a page of the lab. A block crosses a mesh of strangers, a forger is cut out, and the next block arrives all the same. */
import { el, setText } from "../common/dom.js";
import { button } from "./controls.js";
import { number, text } from "./language.js";
import { MESH_MARKS } from "./mesh-picture.js";
import { Replay } from "./replay.js";

/** Coprime to the number of peers, so that the button comes to each of them in turn. */
const STRIDE = 7;
const PEERS = 30;

/** The text for each standing that the router can give the forger once it has lied. */
const STANDINGS = {
  NO_MESH: "strangers.nomesh", NO_GOSSIP: "strangers.nogossip", NO_PUBLISH: "strangers.nopublish", GRAYLISTED: "strangers.graylisted",
};

let forger = 14;

/** The router's own words, which are English in either language. */
const quote = el("samp", { lang: "en", "data-role": "explanation" }, "–");

export const strangers = {
  id: "strangers",
  figures: ["informed", "score", "connected"],
  legend: [["tells", "legend.block"], [MESH_MARKS.mesh, "legend.mesh"], [MESH_MARKS.open, "legend.connection"],
    ["failed", "legend.forger"], ["lost", "legend.forged"], [MESH_MARKS.witness, "legend.witness"]],
  note: "strangers.note",
  Show: Replay,
  begin: () => ({ forger, pace: 0.5 }),
  controls: (step) => [
    button("strangers.another", () => choose(step, (forger + STRIDE) % PEERS), "primary"),
    el("p", { class: "quote" }, el("span", { class: "quiet" }, text("strangers.quote")), quote),
  ],
  touched: choose,
  tell({ playback }) {
    const opinion = playback.opinions.get(playback.witness);
    const summary = opinion?.summary ?? "–";
    setText(quote, summary);
    const informed = playback.holders.size;
    const score = opinion ? number(opinion.score).replace("-", "−") : "–";
    return {
      figures: { informed, score, connected: playback.connectionsOf(playback.forger) },
      status: text(phase(playback, opinion), { informed, score, n: PEERS, honest: PEERS - 1 }),
      over: false,
    };
  },
};

/** The key of the text that describes the moment. */
function phase({ blocks, forgeries, holders }, opinion) {
  if (blocks > 1) {
    return holders.size < PEERS - 1 ? "strangers.second" : "strangers.done";
  }
  if (forgeries > 0) {
    return STANDINGS[opinion.standing] ?? "strangers.forging";
  }
  return blocks > 0 ? "strangers.first" : "strangers.meshing";
}

function choose(step, peer) {
  forger = peer;
  step.restart();
}
