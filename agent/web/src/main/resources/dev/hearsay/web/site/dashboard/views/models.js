/** The models that members learn together: how their scores develop, and who has judged whom. */
import { query } from "../api.js";
import { el, setText, svg } from "../common/dom.js";
import { bytes, count } from "../format.js";
import { hashOf } from "../router.js";
import { judgements, membersOf, metricsOf, scoreText } from "../scores.js";
import { shown, visible } from "../text.js";
import { drawCurves } from "./curves.js";
import { card, memberRow, memberTable, page } from "./parts.js";
import { Pager, showRows } from "./rows.js";

const LOAD_MILLIS = 2000;
/** How many members are listed, plotted and shown as judged at a time. */
const ROWS = 12;
const COLOURS = 6;

/** Makes the page; {element, title(), show(parts), hide()}. Its place is #/models/NAME/METRIC. */
export function modelsView(app) {
  const view = { place: [], names: [], model: null, loaded: false, chosen: null, problem: "", visit: null, redraw: () => app.frames.mark("models") };
  const parts = skeleton(view);
  app.frames.watch(["models"], () => view.visit !== null && draw(parts, view));
  addEventListener("resize", view.redraw);
  return {
    element: parts.element,
    title: () => "Models",
    show: (place) => {
      Object.assign(view, { place, visit: {} });
      view.redraw();
      poll(app, view, view.visit);
    },
    hide: () => (view.visit = null),
  };
}

/* Reads until the visit ends. Only the shown model is read with its history. */
async function poll(app, view, visit) {
  while (view.visit === visit) {
    try {
      const names = (await app.api.get("/v1/models")).models.map((model) => model.name);
      const name = view.place[0] ?? names[0];
      const models = names.includes(name) ? (await app.api.get("/v1/models" + query([["name", name], ["history", "true"]]))).models : [];
      if (view.visit === visit) {
        Object.assign(view, { names, model: models[0] ?? null, loaded: true, problem: "" });
      }
    } catch (problem) {
      view.problem = `The models cannot be read: ${problem.message}`;
    }
    view.redraw();
    await new Promise((resolve) => setTimeout(resolve, LOAD_MILLIS));
  }
}

function skeleton(view) {
  const parts = {
    name: el("select", { id: "model-name", onchange: () => (location.hash = hashOf("models", parts.name.value)) }),
    metric: el("select", { id: "model-metric", class: "end", "aria-label": "Metric", onchange: () => (location.hash = hashOf("models", view.model.name, parts.metric.value)) }),
    note: el("p", { class: "notice warn", id: "models-note", role: "status" }),
    plot: svg("svg", { id: "curves", class: "plot", role: "img", "aria-label": "Scores by age of the model; the latest values are in the tables" }),
    legend: el("p", { class: "quiet small" }),
    members: el("tbody", { id: "model-members" }),
    pager: new Pager("model-members", ROWS, view.redraw),
    judged: el("thead"),
    judges: el("tbody", { id: "model-judges" }),
  };
  const members = memberTable("model-members-title", ["Age", "Size", "Mean score"], parts.members);
  const matrix = el("div", { class: "scroll", tabIndex: 0, role: "group", "aria-labelledby": "model-judges-title" }, el("table", { class: "shares" }, parts.judged, parts.judges));
  parts.matrix = card("model-judges-title", "Who has judged whom", null, matrix, el("p", { class: "quiet small" }, "A row is a judge and its data. A column is the member whose model it tested."));
  parts.content = el(
    "div",
    { class: "column" },
    el(
      "div",
      { class: "two wide-left" },
      card("curves-title", "Scores", parts.metric, parts.plot, parts.legend),
      card("model-members-title", "Members", null, members, el("p", { class: "quiet small" }, "Choose a member to find it in the plot."), parts.pager.element),
    ),
    parts.matrix,
  );
  parts.empty = card(
    "models-empty-title",
    "No models",
    null,
    el("p", {}, "A model appears when a trainer posts its weights to ", el("code", {}, "/v1/models/NAME/average"), "."),
    el("p", {}, "In a checkout, ", el("code", {}, "examples/learning/run"), " starts five trainers."),
  );
  parts.choice = el("span", { class: "row end" }, el("label", { for: "model-name" }, "Model"), parts.name);
  parts.element = page("models", "Models", parts.choice, parts.note, parts.empty, parts.content);
  return parts;
}

function draw(parts, view) {
  const { model, names } = view;
  const missing = model === null && names.length > 0 ? `No member offers the model ${view.place[0]}.` : "";
  setText(parts.note, visible(view.problem || missing || layoutWarning(model)));
  parts.empty.hidden = !view.loaded || view.problem !== "" || names.length > 0;
  parts.choice.hidden = names.length === 0;
  parts.content.hidden = model === null;
  offer(parts.name, names, model?.name);
  if (model === null) {
    return;
  }
  const metrics = metricsOf(model);
  const metric = metrics.includes(view.place[1]) ? view.place[1] : metrics[0];
  offer(parts.metric, metrics, metric);
  parts.metric.hidden = parts.matrix.hidden = metrics.length === 0;
  parts.plot.toggleAttribute("hidden", metrics.length === 0);
  setText(parts.legend, metrics.length === 0 ? "None yet. Trainers post scores to /v1/models/NAME/scores." : "A line is a member's score on its own data. A ring is its score on another member's data.");

  const all = membersOf(model, metric);
  const members = parts.pager.part(all, all.length);
  const colours = new Map(members.map(({ name }, i) => [name, `var(--c${i % COLOURS})`]));
  view.chosen = colours.has(view.chosen) ? view.chosen : null;
  parts.pager.element.hidden = all.length <= ROWS;
  showRows(parts.members, members.map((member) => offerRow(member, colours.get(member.name), view)));
  const scores = model.scores.filter((score) => score.metric === metric && colours.has(score.member));
  drawCurves(parts.plot, scores, (name) => ({ colour: colours.get(name), faded: view.chosen !== null && view.chosen !== name }));
  drawMatrix(parts, judgements({ scores }, metric));
}

function layoutWarning(model) {
  const layouts = new Set(model?.offers.map((each) => each.layout)).size;
  return layouts > 1 ? `Members offer this model with ${layouts} different sets of tensors, which are not merged with each other.` : "";
}

/* Leaves unchanged options in place, so that an open list stays open. */
function offer(select, names, chosen) {
  showRows(select, names.map((name) => el("option", { value: name, "data-key": name }, visible(name))));
  if (select.value !== (chosen ?? "")) {
    select.value = chosen ?? "";
  }
}

function offerRow({ name, offer: own, mean }, colour, view) {
  const figures = own === undefined ? ["no offer", "–"] : [count(own.age), bytes(own.bytes)];
  return memberRow(name, colour, [...figures, scoreText(mean)], view);
}

function drawMatrix(parts, { judges, members, value }) {
  const heads = members.map((name) => el("th", { scope: "col", class: "number" }, shown(name, 20)));
  showRows(parts.judged, [el("tr", { "data-key": "head" }, el("th", { scope: "col" }, "Judge"), heads)]);
  const cell = (judge, member) => el("td", { class: judge === member ? "number own" : "number" }, scoreText(value(judge, member)));
  showRows(parts.judges, judges.map((judge) => el("tr", { "data-key": judge }, el("th", { scope: "row" }, shown(judge, 20)), members.map((member) => cell(judge, member)))));
}
