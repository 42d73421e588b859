/** Step 3: rounds grow with the logarithm of the number of members. */
import { el, setText } from "../common/dom.js";
import { choice, slider } from "./controls.js";
import { number, text } from "./language.js";
import { RoundsChart } from "./rounds-chart.js";
import { lastArrival } from "./tally.js";

const INTERVAL = 200;
const LATENCY = 1;
/** How often each tells: as often as production permits, as theory has nobody stop before all have heard. */
const MOST_ROUNDS = 16;
const SMALLEST = 10;
/** Positions of the slider for each power of ten. */
const STEPS = 10;
/** Two significant digits are enough for a size, and read well. */
const DIGITS = 2;

const chosen = { n: 1000, fanout: 2, seed: 2 };
const sequence = el("p", { class: "sequence mono", "data-role": "sequence" });
let chart = null;

export const rounds = {
  id: "rounds",
  figures: ["informed", "measured", "theory"],
  legend: [["tells", "legend.heard"], ["blank", "legend.unheard"], ["payload", "legend.news"]],
  below: sequence,
  begin: () => ({
    runs: [{
      settings: { protocol: "push", rounds: MOST_ROUNDS, exchange: 0, interval: INTERVAL, latency: LATENCY, loss: 0, ...chosen },
      stage: { layout: "disc", plain: true },
    }],
    pace: INTERVAL / 650,
  }),
  controls(step) {
    chart = new RoundsChart(expected);
    chart.show(chosen.fanout);
    return [
      slider({
        key: "rounds.size", min: 0, max: 3 * STEPS, value: positionOf(chosen.n),
        shown: (position) => number(sizeAt(position)),
        changed: (position) => again(step, { n: sizeAt(position) }),
      }),
      choice({
        key: "rounds.fanout", options: [[1, "rounds.one"], [2, "rounds.two"]], value: chosen.fanout,
        changed: (fanout) => again(step, { fanout }),
      }),
      chart.element,
    ];
  },
  tell(show) {
    const { informed, n } = show.playback;
    const over = informed === n;
    const passed = over ? measured(show) : show.now / INTERVAL;
    const theory = number(expected(n, show.settings.fanout), 1);
    setText(sequence, countsByRound(show).map((count) => number(count)).join(" → "));
    const key = over ? "rounds.done" : "rounds.status";
    return {
      figures: { informed, measured: number(passed, 1), theory },
      status: text(key, { informed, n, round: Math.floor(passed), measured: number(passed, 1), theory }),
      over,
    };
  },
  ended(step) {
    const { n, fanout } = step.show.settings;
    if (step.show.playback.informed === n) {
      chart.mark(n, fanout, measured(step.show));
    }
  },
};

/** Rounds until push has told the last of n, but for O(1): Frieze and Grimmett 1985, Pittel 1987. */
function expected(n, fanout) {
  return Math.log(n) / Math.log(1 + fanout) + Math.log(n) / fanout;
}

/** Rounds until the last one has heard. */
function measured(show) {
  return lastArrival(show.playback) / INTERVAL;
}

/** How many had heard at the start, and after each round so far. */
function countsByRound({ playback }) {
  const counts = [];
  let informed = 0;
  playback.eachArrival((ms) => {
    informed += 1;
    counts[Math.round(ms / INTERVAL)] = informed;
  });
  return Array.from(counts, (count, round) => count ?? Math.max(...counts.slice(0, round).filter(Boolean)));
}

function again(step, changes) {
  Object.assign(chosen, changes);
  chosen.seed += 1;
  chart.show(chosen.fanout);
  step.restart();
}

function sizeAt(position) {
  return Number((SMALLEST * 10 ** (position / STEPS)).toPrecision(DIGITS));
}

function positionOf(n) {
  return Math.round(STEPS * Math.log10(n / SMALLEST));
}
