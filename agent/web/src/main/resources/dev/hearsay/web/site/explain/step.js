/**
 * How a step behaves: it begins when it comes into view, stands still when it goes, and says what is so.
 *
 * Each step is a file in this folder with settings, pace, controls, automatic actions (`plot`) and `tell`, which
 * describes the moment shown. Texts are in text.en.js and text.ru.js, with the same keys in the same order. Browser
 * tests rely on data-state, data-role, data-figure and data-control. A step that the lab cannot run brings its own `show`.
 */
import { setText } from "../common/dom.js";
import { frame } from "./frame.js";
import { number, text } from "./language.js";
import { Show } from "./show.js";

/** Between two status lines that are spoken, ms: a screen reader has to get a word in. What is seen is of the same moment as the figures. */
const STATUS_EVERY = 1000;
/** How early the engine is told what happens by itself, ms of the reader's: before it has come there, so that each run is the same. */
const BEFORE = 300;

export class Step {
  #scene;
  #still;
  #claim;
  #visible = false;
  #said = -STATUS_EVERY;
  #timer = 0;
  #plot = [];

  /**
   * @param scene what this step shows: one of center.js, few.js, ...
   * @param engine a promise of the engine
   * @param still whether nothing may move before the reader has asked for it
   * @param claim called with this step when the reader has touched it: no other may run then
   */
  constructor(scene, { step, steps, following, engine, still, claim }) {
    this.#scene = scene;
    this.#still = still;
    this.#claim = claim;
    this.id = scene.id;
    this.parts = frame({
      id: scene.id, step, steps, following, figures: scene.figures, notes: scene.notes(), captions: scene.captions?.() ?? [],
      marks: [scene.legend, scene.legendOfValue].filter(Boolean),
    });
    this.section = this.parts.section;
    const onError = (problem) => this.#failed(problem);
    const [canvas, second] = this.parts.canvases;
    this.show = scene.show?.({ engine, canvas, onFrame: () => this.#pictured() }) ?? new Show({
      engine, canvas, paint: scene.paint, onFrame: () => this.#pictured(), onError,
      beside: second ? new Show({ engine, canvas: second, onFrame: () => {}, onError }) : null,
    });
    if (!this.show.link) {
      this.parts.lab.remove();
    }
    this.#showLegend();
    this.parts.controls.append(...[scene.controls(this)].flat());
    this.parts.start.addEventListener("click", () => this.restart());
    canvas.addEventListener("click", (event) => this.#clicked(event, this.show));
    second?.addEventListener("click", (event) => this.#clicked(event, this.show.beside));
    this.say(text(still ? "step.waiting" : "step.soon"));
  }

  /** "waiting", "loading", "running", "halted", "done" or "failed". */
  get state() {
    return this.section.dataset.state;
  }

  /** This step is the one that may run. */
  take() {
    this.#visible = true;
  }

  /** Shows with what it begins, so that no stage is empty that waits for the reader. */
  async prepare() {
    if (this.state === "waiting" && !this.show.playback) {
      try {
        await this.#load(this.#scene.settings());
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
      this.show.halt();
      this.#become("halted");
    }
  }

  /** From the beginning, with the settings as they are now. */
  async restart() {
    this.#claim(this);
    this.#become("loading");
    this.say(text("step.loading"));
    try {
      if (await this.#load(this.#scene.settings())) {
        this.#plot = this.#scene.plot?.() ?? [];
        this.parts.start.textContent = text("step.again");
        this.parts.seed.textContent = String(this.show.seed);
        this.#showLegend();
        this.#scene.begun?.(this);
        this.#go();
      }
    } catch (e) {
      this.#failed(e.message);
    }
  }

  /** Does something to the run; begins one if there is none. Whether it was done. */
  async act(action) {
    this.#claim(this);
    if (["waiting", "loading", "failed"].includes(this.state)) {
      await this.restart();
    }
    if (!this.show.playback || this.state === "failed") {
      return false;
    }
    let done = true;
    this.#plot = [];
    try {
      await this.show.act(action);
    } catch (e) {
      // Whoever clicks twice on the same node asks for what cannot be: the run goes on.
      this.say(e.message);
      done = false;
    }
    this.#go();
    return done;
  }

  /** Puts a sentence into the status line; it is spoken as soon as one may be. */
  say(sentence) {
    setText(this.parts.status, sentence);
    if (this.#timer === 0) {
      const wait = Math.max(0, this.#said + STATUS_EVERY - performance.now());
      this.#timer = setTimeout(() => this.#speak(), wait);
    }
  }

  #load(settings) {
    const scene = this.#scene;
    return this.show.begin({ settings, pace: scene.pace(), stage: scene.stage(), actions: scene.before?.(), beside: scene.beside?.() });
  }

  #speak() {
    this.#timer = 0;
    this.#said = performance.now();
    const sentence = this.parts.status.textContent;
    setText(this.parts.spoken, sentence);
    if (this.show.playback && this.state !== "failed") {
      this.#showTrace();
    }
  }

  #go() {
    if (this.#visible) {
      this.#become("running");
      this.show.play();
    } else {
      this.#become("halted");
    }
  }

  #become(state) {
    this.section.dataset.state = state;
  }

  /** After each picture: figures, status, and whether it is over. */
  #pictured() {
    const { figures, status, over } = this.#scene.tell(this.show);
    for (const [name, value] of Object.entries(figures)) {
      const shown = typeof value === "number" ? number(value) : value;
      setText(this.parts.figures.get(name), shown);
    }
    if (this.state !== "waiting" && status !== this.parts.status.textContent) {
      this.say(status);
    }
    if (this.state === "running") {
      this.#unfold();
      if (over || this.show.ended) {
        this.show.halt();
        this.#become("done");
        this.#scene.ended?.(this);
      }
    }
  }

  /** Has happen what the scene has for those who only watch. Once the reader has done something, that is the reader's. */
  #unfold() {
    const [next] = this.#plot;
    if (next && this.show.now >= next.at - BEFORE * this.show.pace) {
      this.#plot = this.#plot.slice(1);
      this.show.act(next).catch((e) => this.#failed(e.message));
    }
  }

  /** Where a step shows now members, now a value, each has its legend; both keep their room. */
  #showLegend() {
    const shown = this.#scene.showsValue?.() ? 1 : 0;
    this.parts.legends.forEach((list, i) => list.classList.toggle("away", i !== shown));
  }

  async #showTrace() {
    const { trace } = this.show;
    this.parts.hash.textContent = trace ? text("step.traceat", { hash: trace.hash, at: trace.at }) : "–";
    if (!this.show.link) {
      return;
    }
    try {
      this.parts.lab.setAttribute("href", `lab.html#${await this.show.link()}`);
    } catch (e) {
      this.#failed(e.message);
    }
  }

  #clicked(event, show) {
    const box = event.currentTarget.getBoundingClientRect();
    const node = show.nodeAt(event.clientX - box.left, event.clientY - box.top);
    if (node >= 0) {
      this.#scene.touched(this, node);
    }
  }

  #failed(problem) {
    this.show.halt();
    this.#become("failed");
    this.say(text("step.failed", { problem }));
  }
}
