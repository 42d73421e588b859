/** Plots scores against the age of the model that got them. */
/* global d3 */
import { svg } from "../common/dom.js";
import { visible } from "../text.js";

const HEIGHT = 320;
const MARGIN = { top: 10, right: 16, bottom: 40, left: 48 };

/**
 * Draws a line for each score that a member gave itself, and a ring for each evaluation by another member.
 *
 * @param element an SVG element that is in the page
 * @param style gives {colour, faded} for a member's name
 */
export function drawCurves(element, scores, style) {
  const width = Math.max(240, element.getBoundingClientRect().width);
  const points = scores.flatMap((score) => score.history);
  const x = d3.scaleLinear([0, d3.max(points, (point) => point.age) || 1], [MARGIN.left, width - MARGIN.right]).nice();
  const y = d3.scaleLinear(d3.extent(points, (point) => point.value), [HEIGHT - MARGIN.bottom, MARGIN.top]).nice();
  const xAxis = svg("g", { class: "axis", transform: `translate(0,${HEIGHT - MARGIN.bottom})` });
  const yAxis = svg("g", { class: "axis", transform: `translate(${MARGIN.left},0)` });
  d3.select(xAxis).call(d3.axisBottom(x).ticks(width / 90, "~s").tickSizeOuter(0));
  d3.select(yAxis).call(d3.axisLeft(y).ticks(6, "~g").tickSize(MARGIN.left + MARGIN.right - width).tickSizeOuter(0));
  const label = svg("text", { class: "plot-empty", x: (width + MARGIN.left) / 2, y: HEIGHT - 4, "text-anchor": "middle" }, "Age of the model, in samples");
  const line = d3.line((point) => x(point.age), (point) => y(point.value));
  const marks = scores.map(({ judge, member, history }) => {
    const { colour, faded } = style(member);
    const dot = (point, fill) => svg("circle", { cx: x(point.age), cy: y(point.value), r: 3, fill });
    const shapes = judge === member ? [svg("path", { class: "series", d: line(history) }), dot(history.at(-1), colour)] : history.map((point) => dot(point, "none"));
    const title = svg("title", {}, visible(`${member}, judged by ${judge}`));
    return svg("g", { class: "curve", stroke: colour, opacity: faded ? 0.12 : 1 }, title, ...shapes);
  });
  element.setAttribute("height", HEIGHT);
  element.replaceChildren(xAxis, yAxis, label, ...marks);
}
