/** Plays the tour by itself: when a step is over, the next one comes into view. Whatever the reader does takes the tour back. */
import { el, setText } from "../common/dom.js";
import { text } from "./language.js";

/** Time to read a step's result, ms. */
const LINGER = 3000;
/** Time to read one character of a step's text, ms: about 250 words a minute. */
const READING = 40;

/**
 * Returns the `button` that starts and stops it, and `playing`, which returns the step that it plays, or null.
 *
 * @param current returns the step at which the reader is, or null
 * @param end the element that follows the last step
 * @param still whether the page must jump instead of scrolling
 */
export function autoplay({ steps, current, end, still }) {
  const button = el("button", { type: "button", id: "autoplay", class: "primary", onclick: () => (playing ? stop() : start()) },
    text("page.play"));
  const changes = new MutationObserver(check);
  let playing = null;
  let timer = 0;
  let began = 0;

  function start() {
    setText(button, text("page.stop"));
    button.dataset.playing = "";
    play(current() ?? steps[0]);
  }

  function stop() {
    forget();
    setText(button, text("page.play"));
    delete button.dataset.playing;
  }

  function forget() {
    clearTimeout(timer);
    changes.disconnect();
    playing = null;
  }

  function play(step) {
    forget();
    playing = step;
    reveal(step === steps[0] ? document.body : step.section);
    // From the beginning, because what the reader has done to the run may never end, such as a split.
    step.restart();
    began = performance.now();
    changes.observe(step.section, { attributeFilter: ["data-state"] });
  }

  function reveal(element, block = "start") {
    element.scrollIntoView({ behavior: still ? "auto" : "smooth", block });
  }

  function check() {
    clearTimeout(timer);
    if (playing.state === "done") {
      timer = setTimeout(read, LINGER);
    } else if (playing.state === "failed" || playing.state === "held") {
      stop();
    }
  }

  /** Leaves time for the step's text, and first scrolls to it if the window had no room for it beside the picture. */
  function read() {
    // The first step begins again by itself.
    changes.disconnect();
    const words = playing.section.querySelector(".words");
    const hidden = words.getBoundingClientRect().bottom > innerHeight;
    if (hidden) {
      reveal(words, "center");
    }
    timer = setTimeout(advance, words.textContent.length * READING - (hidden ? 0 : performance.now() - began));
  }

  function advance() {
    const next = steps[steps.indexOf(playing) + 1];
    if (next) {
      play(next);
    } else {
      stop();
      reveal(end);
    }
  }

  for (const type of ["wheel", "touchmove", "pointerdown", "keydown"]) {
    addEventListener(type, (event) => {
      const presses = button.contains(event.target) && (type === "pointerdown" || ["Enter", " "].includes(event.key));
      if (playing && !presses) {
        stop();
      }
    }, { passive: true });
  }
  return { button, playing: () => playing };
}
