/** Plays the tour by itself: when a step is over, the next one comes into view. Whatever the reader does takes the tour back. */
import { el, setText } from "../common/dom.js";
import { text } from "./language.js";

/** Time to read a step's result, ms. */
const LINGER = 3000;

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
    step.play();
    changes.observe(step.section, { attributeFilter: ["data-state"] });
  }

  function reveal(element) {
    element.scrollIntoView({ behavior: still ? "auto" : "smooth" });
  }

  function check() {
    clearTimeout(timer);
    if (playing.state === "done") {
      timer = setTimeout(advance, LINGER);
    } else if (playing.state === "failed" || playing.state === "held") {
      stop();
    }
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
