/** The page on which a counter diverges in a split, and merges afterwards. */
import { byId, setText } from "../common/dom.js";
import { Plot } from "./plot.js";
import { points, showScene } from "./scene.js";
import { number, time } from "./words.js";

const plot = new Plot(byId("counter"), "counter-plot", 320);

showScene("counter", ({ step, heal, end, added, cutOff, others, mergedAfter }) => {
  const total = added.at(-1);
  const apart = `When the network heals, the sides read ${number(others[heal / step])} and ${number(cutOff[heal / step])}.`;
  const merged = mergedAfter < 0
    ? `The merge is still under way ${time(end - heal)} later.`
    : `After ${time(mergedAfter)}, all read ${number(total)}, the number of additions.`;
  setText(byId("counter-result"), `${apart} ${merged}`);
  plot.draw({ title: "The counter's value", horizon: end, now: heal, most: total, lines: [
    { name: "at a member that is cut off", colour: "c1", points: points(cutOff, step) },
    { name: "at a member on the other side", colour: "c0", points: points(others, step) },
    { name: "all additions", colour: "theory", dashed: true, points: points(added, step) },
  ] });
});
