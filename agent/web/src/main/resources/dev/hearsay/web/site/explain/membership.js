/** Step 6: slow or dead? One member freezes and refutes the suspicion; another crashes and cannot. */
import { drawFlights } from "../common/flights.js";
import { BELIEF, PROCESS } from "../common/playback.js";
import { Closeup, letter } from "./closeup.js";
import { button } from "./controls.js";
import { text } from "./language.js";

const N = 16;
/** How long a member freezes in the plot, virtual ms. With this seed it is suspected, and wakes before the suspicion ends. */
const BRIEFLY = 4000;
/** How long the reader's victim stays frozen once it is suspected. No fixed time would do, because members ping in random order. */
const WHILE_SUSPECTED = 1200;
/** Longer than a suspicion lasts. */
const TOO_LONG = 12_000;
/** Victims are taken around the ring in strides, so that each is another one. */
const STRIDE = 7;
/** A crash is over within two seconds, so it is shown more slowly. */
const PACE = 0.8;
const PACE_OF_CRASH = 0.4;

/** What each phase of an incident says: its sentence, the word in the middle of the ring, and that word's colour. */
const PHASES = {
  calm: { key: "membership.calm", word: "verdict.alive", colour: "alive" },
  frozen: { key: "membership.frozen", word: "verdict.frozen", colour: "quiet" },
  crashed: { key: "membership.crashed", word: "verdict.crashed", colour: "quiet" },
  suspected: { key: "membership.suspected", word: "verdict.suspected", colour: "suspect" },
  awake: { key: "membership.awake", word: "verdict.awake", colour: "alive" },
  unnoticed: { key: "membership.unnoticed", word: "verdict.alive", colour: "alive", over: true },
  refuted: { key: "membership.refuted", word: "verdict.refuted", colour: "alive", over: true },
  rejoined: { key: "membership.rejoined", word: "verdict.rejoined", colour: "alive", over: true },
  overdue: { key: "membership.overdue", word: "verdict.failed", colour: "failed" },
  spreading: { key: "membership.spreading", word: "verdict.failed", colour: "failed" },
  failed: { key: "membership.failed", word: "verdict.failed", colour: "failed", over: true },
};

/** A member's badge shows what it thinks of the victim. */
const OPINIONS = { [BELIEF.suspect]: { colour: "suspect", sign: "?" }, [BELIEF.failed]: { colour: "failed", sign: "×" } };

let victims = 0;
/** The worst that others have thought of the victim of each incident: {suspected, failed}. */
const worst = new WeakMap();
/** The pauses until a suspicion whose end has been scheduled. */
const ending = new WeakSet();

export const membership = {
  id: "membership",
  figures: ["trusting", "suspecting", "failing"],
  legend: [["ping", "legend.ping"], ["ack", "legend.ack"], ["indirect", "legend.indirect"], ["news", "legend.rumor"]],
  note: "membership.note",
  Stage: Closeup,
  begin: () => ({
    runs: [{ settings: { protocol: "swim", n: N, fanout: 3, interval: 1000, latency: 90, loss: 0, seed: 1 }, stage: { layout: "ring" } }],
    pace: PACE,
  }),
  plot: [freezing(3, 1500, BRIEFLY), [{ at: 8500, do: "crash", nodes: [11] }]],
  controls: (step) => [
    button("membership.freeze", () => harm(step, (victim) => [{ do: "pause", nodes: [victim], untilSuspected: true }]), "primary"),
    button("membership.long", () => harm(step, (victim, at) => freezing(victim, at, TOO_LONG))),
    button("membership.crash", () => harm(step, (victim) => [{ do: "crash", nodes: [victim] }])),
  ],
  react({ actions, playback, now, present }, act) {
    for (const pause of actions.filter((action) => action.untilSuspected && action.at <= now && !ending.has(action))) {
      if (playback.suspecting[pause.nodes[0]] + playback.failing[pause.nodes[0]] > 0) {
        ending.add(pause);
        act({ at: present + WHILE_SUSPECTED, do: "resume", nodes: pause.nodes });
      }
    }
  },
  paint(context, stage, show) {
    const { phase, victim } = incident(show);
    const { playback, now } = show;
    const { width, height } = context.canvas;
    drawFlights(context, playback.flights, now, stage);
    playback.process.forEach((process, member) => {
      const opinion = process === PROCESS.up && victim !== undefined ? OPINIONS[playback.belief(member, victim)] : undefined;
      const colour = member === victim ? phase.colour : process === PROCESS.up ? "alive" : "blank";
      stage.member(member, letter(member), colour, process === PROCESS.up);
      if (opinion) {
        stage.badge(member, letter(victim) + opinion.sign, opinion.colour);
      }
    });
    context.lineJoin = "round";
    const write = (words, size, y, colour) => {
      context.font = `600 ${size}px system-ui, sans-serif`;
      context.lineWidth = size / 3;
      context.strokeStyle = stage.palette.card;
      context.fillStyle = stage.palette[colour];
      context.strokeText(words, width / 2, y);
      context.fillText(words, width / 2, y);
    };
    write(victim === undefined ? text("verdict.all") : text("verdict.member", { member: letter(victim) }), height / 26, height * 0.46, "text");
    write(text(phase.word), height / Math.max(17, 1.4 * text(phase.word).length), height * 0.54, phase.colour);
  },
  tell(show) {
    const { phase, victim = 0, others, suspecting, failing } = incident(show);
    show.pace = show.playback.process[victim] === PROCESS.down ? PACE_OF_CRASH : PACE;
    return {
      figures: { trusting: others - suspecting - failing, suspecting, failing },
      status: text(phase.key, { member: letter(victim), others }),
      over: phase.over === true,
    };
  },
};

function freezing(victim, at, lasting) {
  return [{ at, do: "pause", nodes: [victim] }, { at: at + lasting, do: "resume", nodes: [victim] }];
}

/** Does that to the next member that runs. Where fewer than half are left, all begin again. */
async function harm(step, actions) {
  if (step.show.playback?.up <= N / 2) {
    await step.restart();
  }
  if (await step.begun()) {
    const { playback, present } = step.show;
    do {
      victims += 1;
    } while (playback.process[(victims * STRIDE) % N] !== PROCESS.up);
    step.act(...actions((victims * STRIDE) % N, present));
  }
}

/** The latest incident at the moment shown: {phase, victim, others, suspecting, failing}. */
function incident({ actions, now, playback }) {
  const harmed = actions.findLast((action) => action.do !== "resume" && action.at <= now);
  if (!harmed) {
    return { phase: PHASES.calm, others: N - 1, suspecting: 0, failing: 0 };
  }
  const [victim] = harmed.nodes;
  const others = playback.process.filter((process, member) => process !== PROCESS.down && member !== victim).length;
  const [suspecting, failing] = [playback.suspecting[victim], playback.failing[victim]];
  const was = { suspected: suspecting > 0 || worst.get(harmed)?.suspected, failed: failing > 0 || worst.get(harmed)?.failed };
  worst.set(harmed, was);
  return { phase: phaseOf(playback.process[victim], { others, suspecting, failing }, was), victim, others, suspecting, failing };
}

function phaseOf(process, { others, suspecting, failing }, was) {
  if (process === PROCESS.up) {
    return suspecting + failing > 0 ? PHASES.awake : was.failed ? PHASES.rejoined : was.suspected ? PHASES.refuted : PHASES.unnoticed;
  }
  if (failing > 0) {
    return process === PROCESS.paused ? PHASES.overdue : failing >= others ? PHASES.failed : PHASES.spreading;
  }
  return suspecting > 0 ? PHASES.suspected : process === PROCESS.paused ? PHASES.frozen : PHASES.crashed;
}
