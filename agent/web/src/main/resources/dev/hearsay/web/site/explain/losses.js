/** Step 5: a rumor dies out before all have heard it, and anti-entropy repairs that. */
import { RUMOR } from "../common/playback.js";
import { slider } from "./controls.js";
import { number, text } from "./language.js";
import { markStragglers, STRAGGLER } from "./stragglers.js";

const N = 300;
/** How often each member compares its data with another's, virtual ms. */
const EXCHANGE = 2000;
/** The repair is shown faster than the rumor. */
const PACE = 0.6;
const PACE_OF_REPAIR = 1.5;

const chosen = { loss: 30, seed: 1 };

export const losses = {
  id: "losses",
  figures: ["alone", "repaired"],
  legend: [["tells", "legend.heard"], ["blank", "legend.unheard"], [STRAGGLER, "legend.missed"],
    ["payload", "legend.news"], ["lost", "legend.lost"], ["digest", "legend.compare"]],
  captions: ["losses.rumor", "losses.repair"],
  begin: () => ({
    runs: [0, EXCHANGE].map((exchange) => ({
      settings: { protocol: "push", n: N, fanout: 2, rounds: 2, exchange, interval: 200, latency: 60, ...chosen },
      stage: { layout: "disc", plain: true },
    })),
    pace: PACE,
  }),
  controls: (step) => [slider({
    key: "losses.loss", min: 0, max: 50, step: 10, value: chosen.loss, shown: (loss) => `${number(loss)} %`,
    changed(loss) {
      chosen.loss = loss;
      step.restart();
    },
  })],
  paint: (context, stage, { playback, first }) => playback.informed > 1 && hasDiedOut(first.playback) && markStragglers(context, stage, playback),
  tell(show) {
    const [alone, repaired] = show.all.map(({ playback }) => N - playback.informed);
    const dead = hasDiedOut(show.playback);
    show.pace = dead ? PACE_OF_REPAIR : PACE;
    const over = dead && repaired === 0;
    return {
      figures: { alone, repaired },
      status: text(over ? "losses.done" : dead ? "losses.dead" : "losses.status", { lost: show.playback.sent().lost, alone, repaired, n: N }),
      over,
    };
  },
};

function hasDiedOut(playback) {
  return !playback.rumor.includes(RUMOR.tells) && playback.flights.inFlight === 0;
}
