/** The explainer: seven steps on one page, of which the one in view runs. */
import { byId, el } from "../common/dom.js";
import { Engine } from "../common/engine.js";
import { autoplay } from "./autoplay.js";
import { fillBar, pointLanguages } from "./bar.js";
import { center } from "./center.js";
import { few } from "./few.js";
import { progress } from "./frame.js";
import { fill, text } from "./language.js";
import { losses } from "./losses.js";
import { membership } from "./membership.js";
import { modes } from "./modes.js";
import { rounds } from "./rounds.js";
import { split } from "./split.js";
import { Step } from "./step.js";

const SCENES = [few, center, rounds, modes, losses, membership, split];
const DOORS = "doors";
/** The share of a step's pictures that is to be seen when it begins before it is in the middle of the window. */
const SEEN = 0.8;

const still = matchMedia("(prefers-reduced-motion: reduce)").matches;

let current = null;
let inView = null;
/** The step to which an arrow key is scrolling. */
let aimed = null;

fillBar("tour.html");
fill(document);
document.title = text("page.document");
const engine = startEngine();
// Said on the page; steps that are asked to begin say it, too.
engine.catch(() => {});
const steps = SCENES.map((scene, i) => {
  const following = i + 1 < SCENES.length ? { id: SCENES[i + 1].id, title: text(`${SCENES[i + 1].id}.title`) } : { id: DOORS };
  return new Step(scene, { place: { step: i + 1, steps: SCENES.length, following }, engine, still, claim });
});
// The title shares the first screen with the first picture.
steps[0].section.prepend(byId("opening"));
byId("steps").append(...steps.map((step) => step.section));
const tour = autoplay({ steps, current: () => current, end: byId(DOORS), still });
byId("progress").append(progress(SCENES), tour.button);
for (const id of ["progress", "story"]) {
  byId(id).hidden = false;
}
// What the address names was not there yet when the browser looked for it.
if (location.hash) {
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
}
watch();
addEventListener("keydown", turn);
addEventListener("scrollend", () => (aimed = null));

/** The engine, once the texts have been painted: they come first. */
async function startEngine() {
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  try {
    return await Engine.start();
  } catch (e) {
    byId("steps").before(el("p", { class: "notice bad plainly", role: "alert" }, text("page.noengine", { problem: e.message })));
    throw e;
  }
}

/** The step that crosses the middle of the window is the one that runs; while none does, the one whose pictures are to be seen. */
function watch() {
  const middle = new IntersectionObserver(choose, { rootMargin: "-50% 0px -50% 0px" });
  const pictures = new IntersectionObserver((entries) => {
    choose();
    for (const { target, isIntersecting } of entries) {
      if (isIntersecting) {
        steps.find(({ parts }) => parts.sky === target).prepare();
      }
    }
  }, { threshold: [0, SEEN] });
  for (const { section, parts } of steps) {
    middle.observe(section);
    pictures.observe(parts.sky);
  }
}

function choose() {
  const crosses = ({ section }) => {
    const { top, bottom } = section.getBoundingClientRect();
    return top <= innerHeight / 2 && bottom >= innerHeight / 2;
  };
  const isSeen = ({ parts }) => {
    const { top, bottom, height } = parts.sky.getBoundingClientRect();
    return Math.min(bottom, innerHeight) - Math.max(top, 0) >= SEEN * height;
  };
  const step = tour.playing() ?? steps.find(crosses) ?? steps.find(isSeen) ?? null;
  if (step === inView) {
    // A step that the reader has started elsewhere goes on.
    return;
  }
  inView = step;
  if (step) {
    arrive(step);
  } else {
    current?.leave();
    current = null;
  }
}

function arrive(step) {
  if (current !== step) {
    claim(step);
    step.enter();
  }
}

/** Makes that step the one that may run. A step that finishes loading for an earlier click must not take the turn from the tour. */
function claim(step) {
  if (current !== step && (tour.playing() ?? step) === step) {
    current?.leave();
    current = step;
    step.take();
    for (const dot of document.querySelectorAll("[data-dot]")) {
      if (dot.dataset.dot === step.id) {
        dot.setAttribute("aria-current", "step");
      } else {
        dot.removeAttribute("aria-current");
      }
    }
    pointLanguages(step === steps[0] ? "" : step.id);
  }
}

/** The arrows to the left and to the right go from step to step; all other keys scroll as everywhere. */
function turn(event) {
  const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  const modified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
  if (by === undefined || modified || event.target.closest("input, select, textarea")) {
    return;
  }
  const to = steps[steps.indexOf(aimed ?? current) + by];
  if (to) {
    aimed = to;
    event.preventDefault();
    to.section.scrollIntoView({ behavior: still ? "auto" : "smooth" });
    byId(`${to.id}-title`).focus({ preventScroll: true });
  }
}
