/** The forms with which a person adds and changes tasks. */
import { path } from "../api.js";
import { el } from "../common/dom.js";
import { visible, withLineEndsOf } from "../text.js";
import { filledIn, onSubmit } from "./form.js";

const PRIORITIES = ["urgent", "high", "normal", "low"];
const ACTIONS = [
  { action: "done", label: "Mark done", stages: ["ready", "failed"], field: "Result", effect: "The tasks after it can start." },
  { action: "fail", label: "Mark failed", stages: ["ready"], field: "Reason", effect: "The tasks after it stay blocked." },
  { action: "take_back", label: "Take back", stages: ["working", "abandoned"], effect: "Its holder loses it with its paths, and is told." },
  { action: "reopen", label: "Reopen", stages: ["failed", "cancelled", "done"], effect: "It is given out again, with its history." },
  { action: "cancel", label: "Cancel task", stages: ["working", "ready", "blocked", "failed"], effect: "Work on it stops, and the tasks after it stay blocked." },
];

/** An input, after its label. */
export function labelled(text, input) {
  return [el("label", { for: input.id }, text), input];
}

/** A form of the board. `send` resolves to the text that reports success. */
export function boardForm(name, { rows, label, fields = {}, beside = null }, send) {
  const result = el("p", { id: `${name}-result`, class: "small", role: "status" });
  const submit = el("button", { class: "primary" }, label);
  const form = el("form", { id: `${name}-form`, class: "board-form writes" }, rows, el("div", { class: "row" }, submit, beside, result));
  onSubmit({ form, submit, result, fields }, send);
  return form;
}

/** Opens a form in a dialog, where the board's refresh does not disturb it. The dialog closes when `send` succeeds. */
export function formDialog(title, form, send) {
  const dialog = el("dialog", { class: "dialog board-dialog", "aria-labelledby": "dialog-title" }, el("h2", { id: "dialog-title" }, visible(title)));
  const beside = el("button", { type: "button", onclick: () => dialog.close() }, "Close");
  dialog.append(
    boardForm("change", { ...form, beside }, async () => {
      await send();
      dialog.close();
      return "";
    }),
  );
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

function taskInputs(name, task, lines) {
  const title = el("textarea", { id: `${name}-title`, rows: lines, value: task.title });
  const after = el("input", { type: "text", id: `${name}-after`, value: task.after.join(", "), placeholder: "task ids, optional", autocomplete: "off", spellcheck: false });
  const priority = el("select", { id: `${name}-priority` }, PRIORITIES.map((one) => el("option", { defaultSelected: one === task.priority }, one)));
  const read = () => ({ title: withLineEndsOf(task.title, title.value), after: after.value.split(/[\s,]+/).filter((id) => id !== ""), priority: priority.value });
  const before = read();
  return {
    fields: { title, after },
    rows: [...labelled("What to do", title), el("div", { class: "pair" }, labelled("After", after), labelled("Priority", priority))],
    // Only what the person has changed is sent, so that it undoes nobody else's edit.
    changes: () => {
      filledIn("title", title);
      return Object.fromEntries(Object.entries(read()).filter(([field, value]) => String(value) !== String(before[field])));
    },
  };
}

/** The form that adds a task. */
export function addForm({ api, load }) {
  const inputs = taskInputs("task", { title: "", after: [], priority: "normal" }, 2);
  const form = boardForm("task", { ...inputs, label: "Add" }, async () => {
    const task = await api.send("POST", "/v1/tasks", inputs.changes());
    form.reset();
    load();
    return `Added ${task.id}.`;
  });
  return form;
}

function edit(task, { api, load }) {
  const inputs = taskInputs("change", task, 5);
  formDialog(`Edit ${task.id}`, { ...inputs, label: "Save" }, () => api.send("PATCH", path("v1", "tasks", task.id), inputs.changes()).then(load));
}

function act(task, { action, label, field = "Reason, optional", effect }, { api, load }) {
  const text = el("textarea", { id: "change-text", rows: 3 });
  const rows = [el("p", {}, effect), ...labelled(field, text)];
  formDialog(`${label}: ${task.id}`, { rows, label }, () => api.send("POST", path("v1", "tasks", task.id, "actions"), { action, text: text.value }).then(load));
}

/** The buttons for what can be done to a task. It is abandoned if its holder has exited or is suspended. */
export function taskButtons(task, abandoned, view) {
  const button = (action, label, onclick) => el("button", { type: "button", "data-action": action, onclick }, label);
  const offered = ACTIONS.filter(({ stages }) => stages.includes(task.stage) || (abandoned && stages.includes("abandoned")));
  return el(
    "div",
    { class: "task-buttons writes" },
    task.stage === "done" ? null : button("edit", "Edit", () => edit(task, view)),
    offered.map((one) => button(one.action, one.label, () => act(task, one, view))),
  );
}
