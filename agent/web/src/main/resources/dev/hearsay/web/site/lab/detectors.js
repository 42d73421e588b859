/** The page that compares SWIM, heartbeats and phi accrual. */
import { byId, setText } from "../common/dom.js";
import { span, text } from "../explain/language.js";
import { Plot } from "./plot.js";
import { points, seconds, showScene } from "./scene.js";

const DETECTORS = ["swim", "timeout", "phi"];

const plots = DETECTORS.map((id) => new Plot(byId(id), `${id}-plot`, 150, seconds));
const phiPlot = new Plot(byId("phi-over-time"), "phi-curve", 190, seconds);

function summary({ falseSuspicions, suspectedAfter, failedAfter }) {
  return [
    text("detectors.mistakes", { count: falseSuspicions.at(-1) }),
    ...(suspectedAfter < 0 ? [] : [text("detectors.suspected", { time: span(suspectedAfter) })]),
    failedAfter < 0 ? text("detectors.unknown") : text("detectors.known", { time: span(failedAfter) }),
  ].join(" ");
}

showScene("detectors", (scene, { threshold }) => {
  const axis = { horizon: scene.end, now: scene.crash };
  const most = Math.max(10, ...DETECTORS.map((id) => scene[id].falseSuspicions.at(-1)));
  DETECTORS.forEach((id, i) => {
    setText(byId(`${id}-result`), summary(scene[id]));
    plots[i].draw({ ...axis, most, title: text("detectors.plot"), lines: [
      { name: text("detectors.line.mistakes"), colour: "suspect", dashed: true, points: points(scene[id].falseSuspicions, scene.step) },
      { name: text("detectors.line.verdicts"), colour: "c0", points: points(scene[id].verdicts, scene.step) },
    ] });
  });
  const top = 1.5 * threshold;
  phiPlot.draw({ ...axis, most: top, title: text("detectors.rating"), lines: [
    { name: text("detectors.line.phi"), colour: "c0", points: points(scene.phi.phi, scene.step).filter(([, phi]) => phi <= top) },
    { name: text("detectors.line.threshold"), colour: "failed", dashed: true, points: [[0, threshold], [scene.end, threshold]] },
  ] });
});
