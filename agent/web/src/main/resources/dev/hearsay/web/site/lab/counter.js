/** The page on which a counter diverges in a split, and merges afterwards. */
import { byId, setText } from "../common/dom.js";
import { span, text } from "../explain/language.js";
import { Plot } from "./plot.js";
import { points, seconds, showScene } from "./scene.js";

const plot = new Plot(byId("counter"), "counter-plot", 320, seconds);

showScene("counter", ({ step, heal, end, added, cutOff, others, mergedAfter }) => {
  const total = added.at(-1);
  const apart = text("counter.apart", { others: others[heal / step], cut: cutOff[heal / step] });
  const merged = mergedAfter < 0
    ? text("counter.merging", { time: span(end - heal) })
    : text("counter.merged", { time: span(mergedAfter), total });
  setText(byId("counter-result"), `${apart} ${merged}`);
  plot.draw({ title: text("counter.plot"), horizon: end, now: heal, most: total, lines: [
    { name: text("counter.line.cut"), colour: "c1", points: points(cutOff, step) },
    { name: text("counter.line.others"), colour: "c0", points: points(others, step) },
    { name: text("counter.line.added"), colour: "theory", dashed: true, points: points(added, step) },
  ] });
});
