/**
 * A run of the engine on a stage, in real time: virtual time goes on while it plays, the engine is asked for a little more than is
 * shown, and what readers do reaches it at the moment they see. Other runs may go beside it, by the same clock.
 */
import { Playback } from "../common/playback.js";
import { Stage } from "../common/stage.js";
import { writeLink } from "../lab/link.js";

/** How far the engine is ahead of the picture, in ms of the reader's time: enough to hide the worker, too little to be noticed. */
const AHEAD = 150;

/** The most that one frame may be late for, ms: after a hidden tab the picture goes on, it does not jump. */
export const LONGEST_FRAME = 100;

/** How many runs the lab can compare. */
const LAB_SIDES = 2;

export class Show {
  #engine;
  #canvas;
  #scene;
  #onFrame;
  #onError;
  #options = null;
  #run = null;
  #stage = null;
  #asking = false;
  #frame = 0;
  #last = 0;
  #asked = 0;
  #generation = 0;
  #goal = null;

  /**
   * @param engine a promise of the engine
   * @param canvases where to draw: the first for this run, and one for each run beside it, to which happens what happens to this one
   * @param scene may have `create(engine, settings)` for a run that is not the lab's, `Stage` for another picture, and
   *     `paint(context, stage, show)`, which draws over each picture
   * @param onFrame called after each picture
   * @param onError called with a message when the engine refuses or fails; the show has stopped then
   */
  constructor({ engine, canvases: [canvas, ...more], scene, onFrame, onError, first }) {
    this.#engine = engine;
    this.#canvas = canvas;
    this.#scene = scene;
    this.#onFrame = onFrame;
    this.#onError = onError;
    /** This show, and those beside it. */
    this.all = [this, ...more.map((other) => new Show({ engine, canvases: [other], scene, onFrame() {}, onError, first: this }))];
    /** The show that this one goes beside, or itself. */
    this.first = first ?? this;
    this.playback = null;
    this.settings = null;
    this.actions = [];
    /** Virtual time of the picture and of the engine, ms. */
    this.now = 0;
    this.reached = 0;
    /** Whether nothing will happen any more, and the picture has come there. */
    this.ended = false;
    this.pace = 1;
  }

  /**
   * Begins new runs, whose time stands still. Whether it has: not if another beginning came between.
   *
   * @param runs {settings, stage} for each canvas; `stage` has the options of its picture
   * @param pace how many virtual ms pass in one of the reader's
   * @param from the first moment that is shown, ms
   * @param known up to which moment the run is computed at once, ms; nothing can be done to it before that
   */
  async begin({ runs: [{ settings, stage }, ...others], pace, from = 0, known = from }) {
    this.halt();
    this.#generation += 1;
    const generation = this.#generation;
    const engine = await this.#engine;
    if (generation !== this.#generation) {
      return false;
    }
    this.#run?.close();
    this.#run = null;
    const [run] = await Promise.all([
      this.#scene.create?.(engine, settings) ?? engine.create(settings),
      ...others.map((other, i) => this.all[i + 1].begin({ runs: [other], pace, from, known })),
    ]);
    const { records } = await run.advance(known);
    if (generation !== this.#generation) {
      run.close();
      return false;
    }
    this.#run = run;
    this.#asking = false;
    this.playback = new Playback(settings.n);
    this.playback.push(records);
    this.settings = settings;
    this.actions = [];
    this.now = from;
    this.reached = known;
    this.#asked = known;
    this.ended = false;
    this.done = false;
    this.pace = pace;
    this.#setStage({ n: settings.n, ...stage });
    this.draw();
    return true;
  }

  /** Lets time pass; with a goal {at, jump}, only up to that moment (ms), or by a jump to it in either direction. */
  play(goal = null) {
    this.#goal = goal;
    if (this.#run && this.#frame === 0) {
      this.#last = performance.now();
      this.#frame = requestAnimationFrame((at) => this.#tick(at));
    }
  }

  /** Whether the picture has come to the goal of `play`. */
  get arrived() {
    return this.#goal?.at === this.now;
  }

  /** Stops time; the picture stays. */
  halt() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
  }

  /**
   * Does something to the run, as {do: "crash", nodes: [3]}, now, or at a later moment if it has an `at` (ms); it is remembered for
   * the link to the lab. Rejected if the engine refuses, after which the run goes on as if nothing had been asked.
   */
  async act(action) {
    const generation = this.#generation;
    const timed = { at: this.present, ...action };
    await Promise.all(this.all.map((show) => show.#run.act(timed)));
    if (generation === this.#generation) {
      for (const show of this.all) {
        show.actions.push(timed);
        show.ended = false;
        show.done = false;
      }
    }
  }

  /** The earliest moment at which an action can still happen, ms. */
  get present() {
    return Math.max(...this.all.map((show) => Math.max(show.#asked, show.reached)));
  }

  /** What follows '#' in a link to the lab that shows the same: the run with that number, and the one beside it. */
  async link(first) {
    const settings = this.all.slice(first, first + LAB_SIDES).map((show) => show.settings);
    const { link } = await writeLink(await this.#engine, settings, this.actions);
    return link;
  }

  /** The node at that place of the canvas, in CSS pixels from its corner; -1 where there is none. */
  nodeAt(x, y) {
    return this.#stage?.nodeAt(x, y) ?? -1;
  }

  /** Paints the present moment once more. */
  draw() {
    for (const show of this.all) {
      show.#picture(this.now);
    }
    this.#onFrame();
  }

  #picture(now) {
    this.now = now;
    this.playback.seek(now);
    this.#stage.draw(this.playback, now);
    const context = this.#canvas.getContext("2d");
    context.save();
    this.#scene.paint?.(context, this.#stage, this);
    context.restore();
  }

  #setStage(options) {
    const wanted = JSON.stringify(options);
    if (this.#options !== wanted) {
      this.#stage?.close();
      this.#stage = new (this.#scene.Stage ?? Stage)(this.#canvas, { ...options, onstale: () => this.#stale() });
      this.#options = wanted;
    }
  }

  /** Size or colours have changed: a picture that stands still is painted once more. */
  #stale() {
    if (this.playback && this.#stage?.n === this.playback.n) {
      this.#picture(this.now);
    }
  }

  #tick(at) {
    const passed = Math.min(LONGEST_FRAME, Math.max(0, at - this.#last));
    this.#last = at;
    const goal = this.#goal;
    const wanted = goal?.jump ? goal.at : Math.min(goal?.at ?? Infinity, this.now + passed * this.pace);
    this.all.forEach((show) => show.#more(wanted));
    const running = this.all.filter((show) => !show.done);
    const known = running.length > 0 ? Math.min(...running.map((show) => show.reached)) : Math.max(...this.all.map((show) => show.reached));
    this.now = Math.min(wanted, Math.max(this.now, known));
    this.ended = running.length === 0 && this.now >= known;
    this.#frame = requestAnimationFrame((next) => this.#tick(next));
    this.draw();
  }

  /** Asks the engine for what comes next, one question at a time. Whole milliseconds, so that a link can name the moment. */
  async #more(wanted) {
    const until = Math.ceil(wanted + AHEAD * this.pace);
    if (this.#run === null || this.#asking || this.done || until <= this.reached) {
      return;
    }
    const generation = this.#generation;
    this.#asking = true;
    this.#asked = until;
    try {
      const { records, now, done } = await this.#run.advance(until);
      if (generation === this.#generation) {
        this.playback.push(records);
        this.reached = now;
        // The engine does not count what is still to be done to the run.
        this.done = done && this.actions.every((action) => action.at <= now);
        this.#asking = false;
      }
    } catch (e) {
      if (generation === this.#generation) {
        this.halt();
        this.#onError(e.message);
      }
    }
  }
}
