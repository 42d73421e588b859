/** What the pages of single scenes share: settings in a form and in the address, and a new run after each change. */
import { byId, setText } from "../common/dom.js";
import { Engine } from "../common/engine.js";
import { fillBar, pointLanguages } from "../explain/bar.js";
import { fill, text } from "../explain/language.js";

/**
 * Turns samples into the points of a plot. A negative sample stands for no value.
 * @param {number[]} samples
 * @param {number} step milliseconds between two samples
 */
export function points(samples, step) {
  return samples.map((value, i) => [i * step, value]).filter(([, value]) => value >= 0);
}

/** Labels a plot's axis of time in the page's language. */
export function seconds(value) {
  return text("unit.s", { value });
}

/**
 * Runs the scene with the form's values, in their order.
 * @param {string} name
 * @param {(scene: object, settings: Record<string, number>) => void} draw
 */
export function showScene(name, draw) {
  const form = byId("scene-settings");
  const inputs = [...form.elements];
  const engine = Engine.start();
  let redraw = () => {};
  let latest = 0;

  function readLink() {
    const link = new URLSearchParams(location.hash.slice(1));
    inputs.forEach((input) => (input.value = link.get(input.name) ?? input.defaultValue));
    const unknown = [...link.keys()].find((key) => !form.elements.namedItem(key));
    if (unknown !== undefined) {
      throw new Error(text("scene.unknown", { name: unknown, names: inputs.map((input) => input.name).join(", ") }));
    }
    const wrong = inputs.find((input) => !input.validity.valid);
    if (wrong) {
      throw new Error(text("scene.range", { name: wrong.labels[0].textContent.trim(), min: wrong.min, max: wrong.max }));
    }
    return Object.fromEntries(inputs.map((input) => [input.name, input.valueAsNumber]));
  }

  function show(working, problem) {
    byId("working").hidden = !working;
    byId("scene").classList.toggle("working", working || problem !== "");
    setText(byId("problem"), problem);
    byId("problem").hidden = !problem;
  }

  /** Only the run of the latest settings may change the page. */
  async function run() {
    const mine = ++latest;
    pointLanguages(location.hash.slice(1));
    show(true, "");
    try {
      const settings = readLink();
      const scene = await (await engine).scene(name, Object.values(settings));
      if (mine === latest) {
        redraw = () => draw(scene, settings);
        redraw();
        show(false, "");
      }
    } catch (e) {
      if (mine === latest) {
        show(false, e.message);
      }
    }
  }

  fillBar();
  fill(document);
  document.title = text("scene.document", { title: document.querySelector("h1").textContent });
  form.addEventListener("change", () => location.replace(`#${new URLSearchParams(new FormData(form))}`));
  addEventListener("hashchange", run);
  addEventListener("resize", () => redraw());
  run();
}
