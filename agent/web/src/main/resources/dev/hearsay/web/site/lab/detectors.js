/** The page that compares SWIM, heartbeats and phi accrual. */
import { byId, setText } from "../common/dom.js";
import { Plot } from "./plot.js";
import { points, showScene } from "./scene.js";
import { time } from "./words.js";

const DETECTORS = ["swim", "timeout", "phi"];

const plots = DETECTORS.map((id) => new Plot(byId(id), `${id}-plot`, 150));
const phiPlot = new Plot(byId("phi-over-time"), "phi-curve", 190);

function summary({ falseSuspicions, suspectedAfter, failedAfter }) {
  const suspected = suspectedAfter < 0 ? "" : `The first true suspicion comes after ${time(suspectedAfter)}. `;
  const failed = failedAfter < 0 ? "Not all know of the crash at the end." : `All know of the crash after ${time(failedAfter)}.`;
  return `False suspicions: ${falseSuspicions.at(-1)}. ${suspected}${failed}`;
}

showScene("detectors", (scene, { threshold }) => {
  const axis = { horizon: scene.end, now: scene.crash };
  const most = Math.max(10, ...DETECTORS.map((id) => scene[id].falseSuspicions.at(-1)));
  DETECTORS.forEach((id, i) => {
    setText(byId(`${id}-result`), summary(scene[id]));
    plots[i].draw({ ...axis, most, title: "Mistakes and detection", lines: [
      { name: "false suspicions so far", colour: "suspect", dashed: true, points: points(scene[id].falseSuspicions, scene.step) },
      { name: "members that list the machine as failed", colour: "c0", points: points(scene[id].verdicts, scene.step) },
    ] });
  });
  const top = 1.5 * threshold;
  phiPlot.draw({ ...axis, most: top, title: "How one member rates the machine that loses its power", lines: [
    { name: "phi", colour: "c0", points: points(scene.phi.phi, scene.step).filter(([, phi]) => phi <= top) },
    { name: "threshold", colour: "failed", dashed: true, points: [[0, threshold], [scene.end, threshold]] },
  ] });
});
