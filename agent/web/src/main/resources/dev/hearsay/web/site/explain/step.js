/**
 * How a step behaves: it begins when it comes into view, stands still when it goes, and says what is so.
 *
 * Each step is a file in this folder with its `runs`, controls, automatic actions (`plot`, or `react` for those that depend on the
 * picture) and `tell`, which describes the moment shown.
 * Texts are in text.en.js and text.ru.js, with the same keys in the same order. Browser tests rely on data-state, data-role,
 * data-figure and data-control.
 */
import { setText } from "../common/dom.js";
import { frame } from "./frame.js";
import { number, text } from "./language.js";
import { Show } from "./show.js";

/** Between two status lines that are spoken, ms: a screen reader has to get a word in. What is seen is of the same moment as the figures. */
const STATUS_EVERY = 1000;
/** How early the engine is told what happens by itself, ms of the reader's: before it has come there, so that each run is the same. */
const BEFORE = 300;
/** What the main button does in a state; in all others, it starts the step. */
const BUTTON = { running: "step.pause", halted: "step.continue", held: "step.continue", done: "step.again" };

export class Step {
  #scene;
  #still;
  #claim;
  #visible = false;
  #said = -STATUS_EVERY;
  #timer = 0;
  #plot = [];
  #applying = 0;

  /**
   * @param scene what this step shows: one of few.js, center.js, ...
   * @param place {step, steps, following} in the tour; left out on a page of its own
   * @param engine a promise of the engine
   * @param still whether nothing may move before the reader has asked for it
   * @param claim called with this step when the reader has touched it: no other may run then
   */
  constructor(scene, { place, engine, still, claim }) {
    this.#scene = scene;
    this.#still = still;
    this.#claim = claim;
    this.id = scene.id;
    /** Whether the reader has done anything here. */
    this.touched = false;
    this.parts = frame(scene, place);
    this.section = this.parts.section;
    const { canvases } = this.parts;
    this.show = new (scene.Show ?? Show)({
      engine, canvases, scene, onFrame: () => this.#pictured(), onError: (problem) => this.#failed(problem),
    });
    this.parts.controls.append(...scene.controls(this));
    this.parts.start.addEventListener("click", () => this.#pressed());
    this.section.addEventListener("click", () => (this.touched = true));
    if (scene.touched) {
      canvases.forEach((canvas) => canvas.addEventListener("click", (event) => this.#clicked(event)));
    }
    this.say(text(still ? "step.waiting" : "step.soon"));
  }

  /** "waiting", "loading", "running", "halted" (out of view), "held" (by the reader), "done" or "failed". */
  get state() {
    return this.section.dataset.state;
  }

  /** Whether this step is the one that may run. */
  get visible() {
    return this.#visible;
  }

  /** This step is the one that may run. */
  take() {
    this.#visible = true;
  }

  /** Shows with what it begins, so that no stage is empty that waits for the reader. */
  async prepare() {
    if (this.state === "waiting" && !this.show.playback) {
      try {
        if (await this.show.begin(this.#scene.begin())) {
          await this.#linkToLab();
        }
      } catch {
        // Whoever starts it is told.
      }
    }
  }

  /** The step has come into view. */
  enter() {
    if (this.state === "waiting" && !this.#still) {
      this.restart();
    } else if (this.state === "halted") {
      this.#go();
    }
  }

  /** Another step is in view now. */
  leave() {
    this.#visible = false;
    if (this.state === "running") {
      this.#stop("halted");
    }
  }

  /** From the beginning, with the settings as they are now. */
  async restart() {
    this.#claim(this);
    this.#become("loading");
    try {
      if (await this.show.begin(this.#scene.begin())) {
        this.#plot = this.#scene.plot ?? [];
        this.#go();
        await this.#linkToLab();
      }
    } catch (e) {
      this.#failed(e.message);
    }
  }

  /** Makes sure that a run has begun, and returns whether one has. */
  async begun() {
    this.#claim(this);
    if (["waiting", "loading", "failed"].includes(this.state)) {
      await this.restart();
    }
    return !["loading", "failed"].includes(this.state);
  }

  /** Does something to the run, which from then on is the reader's: nothing more happens by itself. */
  async act(...actions) {
    if (await this.begun()) {
      this.#plot = [];
      await this.#apply(actions);
      this.#go();
    }
  }

  /** Goes to a moment {at, jump} of the run, and holds the picture there. */
  async goTo(goal) {
    if (await this.begun()) {
      this.#go(goal);
    }
  }

  /** Puts a sentence into the status line; it is spoken as soon as one may be. */
  say(sentence) {
    setText(this.parts.status, sentence);
    if (this.#timer === 0) {
      const wait = Math.max(0, this.#said + STATUS_EVERY - performance.now());
      this.#timer = setTimeout(() => this.#speak(), wait);
    }
  }

  #speak() {
    this.#timer = 0;
    this.#said = performance.now();
    setText(this.parts.spoken, this.parts.status.textContent);
  }

  #pressed() {
    if (this.state === "running") {
      this.#stop("held");
    } else if (["held", "halted"].includes(this.state)) {
      this.#claim(this);
      this.#go();
    } else if (this.state !== "loading") {
      this.restart();
    }
  }

  #go(goal = null) {
    if (this.#visible) {
      this.#become("running");
      this.show.play(goal);
    } else {
      this.#become("halted");
    }
  }

  #stop(state) {
    this.show.halt();
    this.#become(state);
  }

  #become(state) {
    this.section.dataset.state = state;
    if (state !== "loading") {
      setText(this.parts.start, text(BUTTON[state] ?? "step.start"));
    }
  }

  /** After each picture: figures, status, and whether it is over. */
  #pictured() {
    const { figures, status, over } = this.#scene.tell(this.show);
    for (const [name, value] of Object.entries(figures)) {
      setText(this.parts.figures.get(name), typeof value === "number" ? number(value) : value);
    }
    if (this.state !== "waiting" && status !== this.parts.status.textContent) {
      this.say(status);
    }
    if (this.state !== "running") {
      return;
    }
    this.#unfold();
    this.#scene.react?.(this.show, (action) => this.#apply([action]));
    const pending = this.#plot.length + this.#applying > 0 || this.show.actions?.some(({ at }) => at > this.show.now);
    if ((over && !pending) || this.show.ended) {
      this.#stop("done");
      this.#scene.ended?.(this);
    } else if (this.show.arrived) {
      this.#stop("held");
    }
  }

  /** Has happen what the scene has for those who only watch. Each entry of the plot is actions that belong together. */
  #unfold() {
    const [next] = this.#plot;
    if (next && this.show.now >= next[0].at - BEFORE * this.show.pace) {
      this.#plot = this.#plot.slice(1);
      this.#apply(next);
    }
  }

  async #apply(actions) {
    this.#applying += 1;
    try {
      await Promise.all(actions.map((action) => this.show.act(action)));
      await this.#linkToLab();
    } catch (e) {
      // Whoever clicks twice on the same node asks for what cannot be: the run goes on.
      this.say(e.message);
    }
    this.#applying -= 1;
  }

  async #linkToLab() {
    if (this.#scene.elsewhere === undefined) {
      for (const [first, link] of this.parts.labs.entries()) {
        link.setAttribute("href", `lab.html#${await this.show.link(first)}`);
      }
    }
  }

  #clicked(event) {
    const box = event.currentTarget.getBoundingClientRect();
    const node = this.show.nodeAt(event.clientX - box.left, event.clientY - box.top);
    if (node >= 0) {
      this.#scene.touched(this, node);
    }
  }

  #failed(problem) {
    this.#stop("failed");
    this.say(text("step.failed", { problem }));
  }
}
