/** What all steps look like: a heading, the stage with its figures and its status line, the text, the controls. */
import { el } from "../common/dom.js";
import { text } from "./language.js";
import { legend } from "./legend.js";

/**
 * The elements of a step, in the order in which they are read: {section, sky, canvases, start, status, spoken, seed, hash, lab, figures,
 * controls, legends}.
 *
 * @param id of the section, and first part of its texts' keys
 * @param step 1 to steps
 * @param following id of what comes next
 * @param marks for each legend its entries; one is shown at a time
 * @param captions of two pictures beside each other; none for one picture
 */
export function frame({ id, step, steps, figures, following, notes, marks, captions }) {
  const title = text(`${id}.title`);
  const label = text("step.stage", { step, title });
  const canvases = (captions.length > 0 ? captions : [""]).map((caption) => el("canvas", {
    class: "stage", role: "img", "aria-label": caption === "" ? label : `${caption}. ${label}`, "aria-describedby": `${id}-status`,
    "data-role": "stage",
  }));
  const parts = {
    canvases,
    sky: captions.length === 0 ? el("div", { class: "sky" }, canvases)
      : el("div", { class: "sky two" }, captions.map((caption, i) => el("figure", {}, canvases[i], el("figcaption", {}, caption)))),
    start: el("button", { class: "primary", type: "button", "data-role": "start" }, text("step.start")),
    status: el("p", { class: "status", id: `${id}-status`, "data-role": "status" }),
    spoken: el("p", { class: "unseen", role: "status" }),
    seed: el("output", { class: "mono", "data-role": "seed" }, "–"),
    hash: el("output", { class: "mono", "data-role": "hash" }, "–"),
    lab: el("a", { class: "button", href: "lab.html", "data-role": "lab" }, text("step.lab")),
    controls: el("div", { class: "controls", role: "group", "aria-labelledby": `${id}-title` }),
    legends: marks.map(legend),
    figures: new Map(figures.map((name) => [name, el("dd", { "data-figure": name }, "–")])),
  };
  const cells = [...parts.figures].map(([name, value]) =>
    el("div", {}, el("dt", {}, text(`${id}.${name}`)), value));
  parts.section = el("section", { class: "step", id, "data-step": step, "data-state": "waiting", "aria-labelledby": `${id}-title` },
    el("div", { class: "head" },
      el("p", { class: "kicker" }, text("step.of", { step, steps })),
      el("h2", { id: `${id}-title`, tabIndex: -1 }, title)),
    el("div", { class: "scene card" },
      el("div", { class: "legends" }, parts.legends),
      parts.sky,
      el("dl", { class: "figures" }, cells),
      parts.status, parts.spoken,
      el("div", { class: "run" }, parts.start, parts.lab,
        el("p", { class: "trace quiet" }, el("span", {}, text("step.seed"), " ", parts.seed), " ",
          el("span", {}, text("step.hash"), " ", parts.hash)))),
    parts.controls,
    el("div", { class: "words" },
      el("p", {}, text(`${id}.text`)),
      el("p", {}, text(`${id}.text2`))),
    el("div", { class: "more" },
      notes.map((note) => el("p", { class: "quiet note" }, note)),
      el("p", {}, el("a", { class: "next", href: `#${following.id}` },
        step === steps ? text("step.last") : text("step.next", { title: following.title })))));
  return parts;
}

/** The dots: one link to each step. */
export function progress(steps) {
  return el("ol", {}, steps.map(({ id }, i) =>
    el("li", {}, el("a", { href: `#${id}`, "data-dot": id, title: text(`${id}.title`) },
      el("span", { class: "unseen" }, `${text("step.of", { step: i + 1, steps: steps.length })}: ${text(`${id}.title`)}`)))));
}
