/** Step 1: the same message by gossip and from a server, by one clock; and what if the node dies with which it began? */
import { PROCESS } from "../common/playback.js";
import { button } from "./controls.js";
import { span, text } from "./language.js";
import { informedAndUp, lastArrival } from "./tally.js";

/** Who has the message first: on one side a node as any other, on the other the server. */
const FIRST = 0;
const N = 1000;
/** Nodes up to this number stand so near to the first that a finger means it. */
const NEAR = 12;
/** The same for both: size, latency, loss and seed. */
const NETWORK = { n: N, latency: 50, loss: 0, seed: 1 };

export const center = {
  id: "center",
  figures: ["informed", "served", "sent"],
  legend: [["tells", "legend.heard"], ["quiet", "legend.has"], ["blank", "legend.hasnot"], ["payload", "legend.news"],
    ["server", "legend.server"], ["copy", "legend.copy"]],
  captions: () => [text("center.gossip"), text("center.server")],
  stage: () => ({ layout: "disc" }),
  notes: () => [text("center.note")],
  settings: () => ({ protocol: "push", fanout: 3, interval: 200, exchange: 1000, ...NETWORK }),
  beside: () => ({ settings: { protocol: "broadcast", uplink: 10, ...NETWORK }, stage: { layout: "disc", server: FIRST } }),
  pace: () => 0.8,
  controls: (step) => [button("center.crash", () => crash(step))],
  touched(step, node) {
    if (node <= NEAR) {
      crash(step);
    }
  },
  tell(show) {
    const [gossip, server] = [show.playback, show.beside.playback];
    const alive = gossip.up;
    const informed = informedAndUp(gossip);
    const served = informedAndUp(server);
    const sent = show.beside.tally.sent.server;
    const dead = server.process[FIRST] === PROCESS.down;
    const told = informed === alive;
    const over = (told || show.ended) && (served === alive || (dead && server.flights.inFlight === 0));
    const key = dead ? "center.dead" : !told ? "center.status" : over ? "center.done" : "center.ahead";
    return {
      figures: { informed, served, sent },
      status: text(key, {
        informed, served, n: alive, missing: alive - served, took: told ? span(lastArrival(gossip)) : "",
        longer: over ? span(lastArrival(server)) : "",
      }),
      over,
    };
  },
};

function crash(step) {
  if (step.show.playback?.process[FIRST] !== PROCESS.down) {
    step.act({ do: "crash", nodes: [FIRST] });
  }
}
