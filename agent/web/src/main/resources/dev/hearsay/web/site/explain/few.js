/** Step 1: whoever hears it tells two others. Few enough members to follow each message. */
import { RUMOR } from "../common/playback.js";
import { Closeup, letter, MESSAGE, TOLD } from "./closeup.js";
import { button } from "./controls.js";
import { text } from "./language.js";

const N = 20;
const INTERVAL = 1000;
const ROUNDS = 6;
/** The whole run is computed at once, so that the next message is always known. It is over long before, ms. */
const KNOWN = 15_000;
/** How long the last picture stands before the rumor begins anew, ms. */
const REST = 4000;
/** Coprime to N, so that each place comes in its turn. */
const STRIDE = 7;

/** The place at which the news begins. It always begins at node 0, so node 0 is put there. */
let origin = 0;
let seed = 1;
/** The message that the reader follows: {at, from, to, arrives, fresh}. */
let followed = null;

export const few = {
  id: "few",
  figures: ["informed", "messages", "wasted"],
  legend: [["tells", "legend.heard"], ["blank", "legend.unheard"], [MESSAGE, "legend.news"], [TOLD, "legend.told"]],
  note: "few.note",
  Stage: Closeup,
  begin() {
    followed = null;
    const settings = { protocol: "push", n: N, fanout: 2, rounds: ROUNDS, exchange: 0, interval: INTERVAL, latency: 500, loss: 0, seed };
    // The first message leaves after one interval, and the picture should move from its first frame.
    return { runs: [{ settings, stage: { layout: "ring", zero: origin } }], pace: 1, from: INTERVAL, known: KNOWN };
  },
  controls: (step) => [button("few.follow", () => follow(step), "primary")],
  touched: (step, node) => beginAt(step, placeOf(node)),
  paint(context, stage, { playback, now }) {
    const { palette } = stage;
    const one = following(now);
    playback.eachArrival((ms, from, to) => to !== 0 && stage.arrow(from, to, { colour: palette.alive, width: 1.5, alpha: one ? 0.2 : 0.5 }));
    stage.messages(playback.flights, now, one ? 0.2 : 1);
    for (let node = 0; node < N; node++) {
      const knows = playback.rumor[node] !== RUMOR.none;
      stage.member(node, nameOf(node), knows ? "alive" : "blank", knows);
    }
    if (one) {
      stage.arrow(one.from, one.to, { part: (now - one.at) / (one.arrives - one.at), colour: palette.packets[0], width: 4 });
    }
  },
  tell({ playback, now }) {
    const { informed } = playback;
    const messages = deliveries(playback).filter(({ arrives }) => arrives <= now).length;
    const wasted = messages - (informed - 1);
    const over = informed === N;
    const one = over ? null : following(now);
    const status = one
      ? text(now < one.arrives ? "few.telling" : one.fresh ? "few.fresh" : "few.known", { from: nameOf(one.from), to: nameOf(one.to) })
      : text(over ? "few.done" : "few.status", { informed, n: N });
    return { figures: { informed, messages, wasted }, status, over };
  },
  ended(step) {
    setTimeout(() => step.visible && !step.touched && step.state === "done" && beginAt(step, (origin + STRIDE) % N), REST);
  },
};

function following(now) {
  return followed && now >= followed.at && now <= followed.arrives ? followed : null;
}

/** All messages of the run in the order of their arrival. `fresh` says whether the receiver had not heard. */
function deliveries(playback) {
  const messages = [];
  playback.eachPacket((at, from, to, arrives) => messages.push({ at, from, to, arrives }));
  const heard = new Set([0]);
  return messages.sort((a, b) => a.arrives - b.arrives).map((message) => {
    const fresh = !heard.has(message.to);
    heard.add(message.to);
    return { ...message, fresh };
  });
}

/** Plays up to the arrival of the next message. The first press begins with the first message. */
async function follow(step) {
  if (step.state === "done" || (followed === null && step.state !== "held")) {
    await step.restart();
  }
  const { playback, now } = step.show;
  if (playback) {
    const after = Math.max(now, followed?.arrives ?? 0);
    followed = deliveries(playback).find(({ arrives }) => arrives > after) ?? followed;
    step.goTo({ at: followed.arrives });
  }
}

/** Node 0 and the one in whose place it stands have changed places. */
function placeOf(node) {
  return node === 0 ? origin : node === origin ? 0 : node;
}

function nameOf(node) {
  return letter(placeOf(node));
}

function beginAt(step, place) {
  origin = place;
  seed += 1;
  step.restart();
}
