/** Plays the GossipSub scene, which the engine runs to its end at once. A step uses it as it uses a Show, but it has no link to the lab. */
import { colours } from "../common/glyphs.js";
import { onThemeChange } from "../common/theme.js";
import { drawMesh, SIDE } from "./mesh-picture.js";
import { MeshPlayback } from "./mesh-playback.js";
import { LONGEST_FRAME } from "./show.js";

/** How far from a peer a click still means it, in the picture's units. */
const REACH = 70;

export class Replay {
  #engine;
  #canvas;
  #onFrame;
  #palette = colours();
  #end = 0;
  #frame = 0;
  #generation = 0;

  /**
   * @param engine a promise of the engine
   * @param canvases the one on which to draw
   * @param onFrame called after each picture
   */
  constructor({ engine, canvases: [canvas], onFrame }) {
    this.#engine = engine;
    this.#canvas = canvas;
    this.#onFrame = onFrame;
    this.playback = null;
    /** Virtual time of the picture, ms. */
    this.now = 0;
    this.pace = 1;
    new ResizeObserver(() => this.#paint()).observe(canvas);
    onThemeChange(() => {
      this.#palette = colours();
      this.#paint();
    });
  }

  /** Whether the picture has come to the end of the run. */
  get ended() {
    return this.now >= this.#end;
  }

  /** Runs the scene, and shows its first moment. Returns false if another beginning came between. */
  async begin({ forger, pace }) {
    this.halt();
    this.#generation += 1;
    const generation = this.#generation;
    const story = await (await this.#engine).strangers(forger);
    if (generation !== this.#generation) {
      return false;
    }
    this.playback = new MeshPlayback(story);
    this.#end = story.end;
    this.pace = pace;
    this.#show(0);
    return true;
  }

  /** Lets time pass. */
  play() {
    if (this.playback && this.#frame === 0) {
      this.#schedule(performance.now());
    }
  }

  /** Stops time; the picture stays. */
  halt() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
  }

  /** The peer at that place of the canvas, in CSS pixels from its corner; -1 where there is none. */
  nodeAt(x, y) {
    const { scale, left, top } = this.#fit();
    const distances = this.playback?.places.map((place) => Math.hypot(place[0] - (x - left) / scale, place[1] - (y - top) / scale));
    return distances?.indexOf(Math.min(REACH, ...distances)) ?? -1;
  }

  #schedule(last) {
    this.#frame = requestAnimationFrame((at) => {
      this.#schedule(at);
      this.#show(Math.min(this.#end, this.now + Math.min(LONGEST_FRAME, Math.max(0, at - last)) * this.pace));
    });
  }

  #show(now) {
    this.now = now;
    this.playback.seek(now);
    this.#paint();
    this.#onFrame();
  }

  /** Where the picture's square lies in the canvas, in CSS pixels. */
  #fit() {
    const { clientWidth: width, clientHeight: height } = this.#canvas;
    const side = Math.min(width, height);
    return { width, height, scale: side / SIDE, left: (width - side) / 2, top: (height - side) / 2 };
  }

  #paint() {
    if (!this.playback) {
      return;
    }
    const { width, height, scale, left, top } = this.#fit();
    // Setting the size also clears the canvas and resets its transform.
    this.#canvas.width = Math.round(width * devicePixelRatio);
    this.#canvas.height = Math.round(height * devicePixelRatio);
    const context = this.#canvas.getContext("2d");
    context.scale(devicePixelRatio, devicePixelRatio);
    context.transform(scale, 0, 0, scale, left, top);
    drawMesh(context, this.playback, this.now, this.#palette);
  }
}
