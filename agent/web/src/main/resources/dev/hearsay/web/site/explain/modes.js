/** Step 4: push, pull and push-pull side by side. They differ most in how they reach the last few. */
import { el, setText } from "../common/dom.js";
import { slider } from "./controls.js";
import { number, text } from "./language.js";
import { markStragglers, STRAGGLER } from "./stragglers.js";
import { arrivalOf } from "./tally.js";

const N = 300;
/** So many have heard when the last tenth begins. */
const MOST = N * 0.9;
const INTERVAL = 200;
/** Short enough that the six trips of a pull fit well into a round. */
const LATENCY = 16;
/** The length of the bars and of the slider. */
const ROUNDS = 20;
/** Nobody stops pushing before all have heard, and nothing else repairs. */
const SHARED = { n: N, fanout: 1, rounds: 16, exchange: 0, interval: INTERVAL, latency: LATENCY, loss: 0, seed: 5 };
const MODES = [
  { protocol: "push", caption: "modes.ofpush", figure: "push" },
  { protocol: "pull", caption: "modes.ofpull", figure: "pull" },
  { protocol: "push-pull", caption: "modes.ofboth", figure: "both" },
];

const bars = MODES.map(({ figure }) => ({
  most: el("span", { class: "most" }), last: el("span", { class: "last" }), total: el("span", { "data-role": `rounds-${figure}` }),
}));
let rewind = null;

export const modes = {
  id: "modes",
  figures: ["push", "pull", "both"],
  legend: [["tells", "legend.heard"], ["blank", "legend.unheard"], [STRAGGLER, "legend.straggler"],
    ["payload", "legend.news"], ["digest", "legend.question"]],
  note: "modes.note",
  captions: MODES.map(({ caption }) => caption),
  below: el("div", { class: "bars" },
    el("p", { class: "quiet" }, text("modes.bars"), " ", el("span", { class: "key" }, text("legend.straggler"))),
    MODES.flatMap(({ caption }, i) => [el("span", {}, text(caption)), el("div", {}, Object.values(bars[i]))])),
  begin: () => ({
    runs: MODES.map(({ protocol }) => ({ settings: { protocol, ...SHARED }, stage: { layout: "disc", plain: true } })),
    pace: INTERVAL / 600,
  }),
  controls(step) {
    rewind = slider({
      key: "modes.round", min: 0, max: ROUNDS, step: 0.1, value: 0, shown: (round) => number(round, 1),
      changed: (round) => step.goTo({ at: round * INTERVAL, jump: true }),
    });
    return [rewind];
  },
  paint: (context, stage, { playback }) => playback.informed >= MOST && markStragglers(context, stage, playback),
  tell(show) {
    const sides = show.all.map(({ playback }) => {
      const [most, all] = [MOST, N].map((count) => (arrivalOf(playback, count) ?? show.now) / INTERVAL);
      return { waiting: N - playback.informed, most, all };
    });
    sides.forEach((side, i) => showBar(bars[i], side));
    rewind.follow(show.now / INTERVAL);
    const [push, pull, both] = sides;
    const over = sides.every(({ waiting }) => waiting === 0);
    const key = over ? "modes.done" : pull.waiting === 0 ? "modes.tail" : "modes.status";
    return {
      figures: { push: push.waiting, pull: pull.waiting, both: both.waiting },
      status: text(key, { waiting: push.waiting, push: number(push.all - push.most, 1), pull: number(pull.all - pull.most, 1) }),
      over,
    };
  },
};

function showBar(bar, { waiting, most, all }) {
  bar.most.style.width = `${(100 * most) / ROUNDS}%`;
  bar.last.style.width = `${(100 * (all - most)) / ROUNDS}%`;
  setText(bar.total, waiting === 0 ? number(all, 1) : "");
}
