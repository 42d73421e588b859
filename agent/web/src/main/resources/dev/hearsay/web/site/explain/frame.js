/** What all steps look like: a heading, the text, the controls, and the pictures with their figures and their status line. */
import { el } from "../common/dom.js";
import { text } from "./language.js";
import { legend } from "./legend.js";

/**
 * The elements of a step: {section, sky, canvases, start, status, spoken, labs, figures, controls}.
 *
 * @param scene its `id` is that of the section, and the first part of its texts' keys. It may have `captions` of pictures beside each
 *     other, a `note`, an element `below` its pictures, and a page `elsewhere` to which it links instead of the lab
 * @param place {step, steps, following: {id, title}} in the tour; undefined on a page of its own
 */
export function frame(scene, place) {
  const { id, captions = [], figures } = scene;
  const label = text("step.stage", { title: text(`${id}.title`) });
  const canvases = (captions.length > 0 ? captions : [""]).map((caption) => el("canvas", {
    class: scene.touched ? "stage touchable" : "stage", role: "img", "aria-label": caption === "" ? label : `${text(caption)}. ${label}`,
    "aria-describedby": `${id}-status`, "data-role": "stage",
  }));
  const parts = {
    canvases,
    sky: captions.length === 0 ? el("div", { class: "sky" }, canvases)
      : el("div", { class: "sky several" }, captions.map((caption, i) => el("figure", {}, el("figcaption", {}, text(caption)), canvases[i]))),
    start: el("button", { type: "button", "data-role": "start" }, text("step.start")),
    status: el("p", { class: "status", id: `${id}-status`, "data-role": "status" }),
    spoken: el("p", { class: "unseen", role: "status" }),
    labs: place ? labLinks(scene) : [],
    controls: el("div", { class: "controls", role: "group", "aria-labelledby": `${id}-title` }),
    figures: new Map(figures.map((name) => [name, el("dd", { "data-figure": name }, "–")])),
  };
  const cells = [...parts.figures].map(([name, value]) => el("div", {}, el("dt", {}, text(`${id}.${name}`)), value));
  parts.section = el("section", { class: "step", id, "data-state": "waiting", "aria-labelledby": `${id}-title` },
    el("div", { class: "head" },
      place && el("p", { class: "kicker" }, text("step.of", place)),
      el(place ? "h2" : "h1", { id: `${id}-title`, tabIndex: -1 }, text(`${id}.title`))),
    el("div", { class: "scene card" },
      parts.sky,
      el("dl", { class: "figures" }, cells),
      scene.below,
      parts.status, parts.spoken,
      el("div", { class: "run" }, legend(scene.legend), parts.start, ...parts.labs)),
    parts.controls,
    el("div", { class: "words" }, el("p", {}, text(`${id}.text`)), el("p", {}, text(`${id}.text2`))),
    el("div", { class: "more" }, scene.note && el("p", { class: "quiet note" }, text(scene.note)), place && next(place)));
  return parts;
}

/** The lab compares two runs, so three pictures get a link for each two neighbors. */
function labLinks({ captions = [], elsewhere }) {
  const labels = captions.length <= 2 ? [text("step.lab")]
    : captions.slice(1).map((caption, i) => text("step.pair", { a: text(captions[i]), b: text(caption) }));
  return labels.map((label) => el("a", { href: elsewhere ?? "lab.html", "data-role": "lab" }, label));
}

function next({ step, steps, following }) {
  return el("a", { class: "next", href: `#${following.id}` }, step === steps ? text("step.last") : text("step.next", following));
}

/** The dots: one link to each step. */
export function progress(steps) {
  return el("ol", {}, steps.map(({ id }, i) =>
    el("li", {}, el("a", { href: `#${id}`, "data-dot": id, title: text(`${id}.title`) },
      el("span", { class: "unseen" }, `${text("step.of", { step: i + 1, steps: steps.length })}: ${text(`${id}.title`)}`)))));
}
