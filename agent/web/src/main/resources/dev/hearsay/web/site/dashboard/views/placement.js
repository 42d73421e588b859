/** The form with a partition map's settings. They live in the URL, as in #/partitions/replicas/2/load/none/zone_tag/zone. */
import { el } from "../common/dom.js";
import { hashOf } from "../router.js";
import { formProblem } from "./form.js";
import { card } from "./parts.js";

/** The route's parameters in the parts of a URL: [[name, value]]. */
export function settingsOf(parts) {
  return parts.flatMap((name, i) => (i % 2 === 0 ? [[name, parts[i + 1] ?? ""]] : []));
}

/** Makes the form; {element, show(settings), refuse(problem)}. */
export function placementForm() {
  const fields = {};
  const field = (name, label, control) => {
    fields[name] = Object.assign(control, { id: `partitions-${name}`, spellcheck: false, autocapitalize: "off" });
    return el("div", { class: "stack" }, el("label", { for: control.id }, label), control);
  };
  const result = el("p", { class: "small", id: "partitions-problem", role: "status" });
  const form = el(
    "form",
    { id: "partitions-form" },
    field("among", "Among: one TAG=REGEXP per line", el("textarea", { rows: 1, placeholder: "all members" })),
    field("count", "Partitions", el("input", { placeholder: "1024", inputMode: "numeric" })),
    field("replicas", "Replicas", el("input", { placeholder: "1", inputMode: "numeric" })),
    field("load", "Load limit", el("input", { placeholder: "1.25 or none" })),
    field("zone_tag", "Zone tag", el("input", { placeholder: "none" })),
    field("weight_tag", "Weight tag", el("input", { placeholder: "none" })),
    field("key_hash", "Key hash", el("select", {}, el("option", { value: "" }, "default"), el("option", {}, "redis"))),
    el("button", { type: "submit", class: "primary", id: "partitions-submit" }, "Apply"),
  );
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const lines = (control) => control.value.split("\n").map((line) => line.trim()).filter((line) => line !== "");
    const parts = Object.entries(fields).flatMap(([name, control]) => lines(control).flatMap((line) => [name, line]));
    location.hash = hashOf("partitions", ...parts);
  });
  const advice = el("p", { class: "quiet small" }, "Enter your application's settings. They affect only this page.");
  return {
    element: card("partitions-settings-title", "Settings", advice, form, result),
    show: (settings) => {
      formProblem(form, result, null);
      for (const [name, control] of Object.entries(fields)) {
        control.value = settings.filter(([given]) => given === name).map(([, value]) => value).join("\n");
      }
    },
    refuse: (problem) => formProblem(form, result, problem, fields),
  };
}
