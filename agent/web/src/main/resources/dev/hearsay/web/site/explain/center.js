/** Step 2: the same message by gossip and from a server, by one clock; and what if the member dies with which it began? */
import { PROCESS } from "../common/playback.js";
import { button } from "./controls.js";
import { span, text } from "./language.js";
import { lastArrival } from "./tally.js";

/** Who has the message first: on one side a member as any other, on the other the server. */
const FIRST = 0;
const N = 1000;
/** The same for both: size, latency, loss and seed. The runs are those of the README and of the lab's example. */
const NETWORK = { n: N, interval: 200, latency: 50, loss: 0, seed: 1 };
/** Both sides mark their first sender, so that its crash can be seen. */
const STAGE = { layout: "disc", plain: true, server: FIRST };
/** When the sender crashes on request, virtual ms: few have heard by then. */
const CRASH = 600;

export const center = {
  id: "center",
  figures: ["informed", "took", "served", "longer"],
  legend: [["tells", "legend.heard"], ["blank", "legend.unheard"], ["server", "legend.first"], ["payload", "legend.news"]],
  captions: ["center.gossip", "center.server"],
  begin: () => ({
    runs: [
      { settings: { protocol: "push", fanout: 3, ...NETWORK }, stage: STAGE },
      { settings: { protocol: "broadcast", uplink: 10, ...NETWORK }, stage: STAGE },
    ],
    pace: 0.9,
  }),
  controls: (step) => [button("center.crash", () => crash(step), "primary")],
  tell(show) {
    const [gossip, server] = show.all.map(({ playback }) => playback);
    const alive = gossip.up;
    const informed = gossip.informedAndUp;
    const served = server.informedAndUp;
    const dead = server.process[FIRST] === PROCESS.down;
    const told = informed === alive;
    const over = told && (served === alive || (dead && server.flights.inFlight === 0));
    const took = span(told ? lastArrival(gossip) : show.now, 2);
    const longer = dead ? text("center.never") : span(served === alive ? lastArrival(server) : show.now, 2);
    const key = dead ? "center.dead" : !told ? "center.status" : over ? "center.done" : "center.ahead";
    return {
      figures: { informed, took, served, longer },
      status: text(key, { informed, served, n: alive, missing: alive - served, took, longer }),
      over,
    };
  },
};

async function crash(step) {
  await step.restart();
  step.act({ at: CRASH, do: "crash", nodes: [FIRST] });
}
