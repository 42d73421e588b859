/** The task board of AI assistants: who does what, what is ready, and what is blocked. */
import { el, setText } from "../common/dom.js";
import { count, counted } from "../format.js";
import { cut, shown, visible } from "../text.js";
import { filledIn, onSubmit } from "./form.js";
import { memberLink } from "./lines.js";
import { card, page } from "./parts.js";
import { showRows } from "./rows.js";

/** Claims are in none of the agent's streams, so the page asks this often while it is shown. */
const REFRESH_MILLIS = 1000;
const LIMIT = 50;
const TITLE_LETTERS = 140;
const STAGES = [
  { name: "working", title: "Working", none: "Nobody holds a task." },
  { name: "ready", title: "Ready", none: "Nothing waits for an assistant." },
  { name: "blocked", title: "Blocked", none: "Nothing waits for another task." },
  { name: "done", title: "Done", none: "Nothing yet." },
];

/** Makes the page; {element, title(), show(), hide()}. */
export function tasksView(app) {
  const view = { board: null, problem: "", open: new Set(), timer: null, reading: false, redraw: () => app.frames.mark("tasks") };
  const load = () => read(app, view);
  const parts = skeleton(app, load);
  app.frames.watch(["tasks"], () => draw(parts, view));
  return {
    element: parts.element,
    title: () => "Tasks",
    show: () => {
      view.timer = setInterval(() => app.session.live && !document.hidden && load(), REFRESH_MILLIS);
      view.redraw();
      load();
    },
    hide: () => clearInterval(view.timer),
  };
}

async function read(app, view) {
  if (view.reading) {
    return;
  }
  view.reading = true;
  try {
    view.board = await app.api.get(`/v1/tasks?limit=${LIMIT}`);
    view.problem = "";
  } catch (problem) {
    view.problem = problem.status === 401 ? "" : `The board cannot be read: ${problem.message}`;
  }
  view.reading = false;
  view.redraw();
}

function skeleton(app, load) {
  const parts = { note: el("p", { class: "notice", id: "tasks-note", role: "status" }), assistants: el("ul", { id: "assistants" }), stages: new Map() };
  const columns = STAGES.map(({ name, title }) => {
    const stage = { total: el("strong", { class: "end quiet" }), list: el("ul", { id: `tasks-${name}`, class: `tasks ${name}` }), more: el("p", { class: "quiet small" }) };
    parts.stages.set(name, stage);
    return card(`tasks-${name}-title`, title, stage.total, stage.list, stage.more);
  });
  parts.board = el(
    "div",
    { class: "column" },
    el("div", { class: "two wide-left" }, card("assistants-title", "Assistants", null, parts.assistants), card("task-add-title", "Add a task", null, addForm(app, load))),
    el("div", { class: "stages" }, columns),
  );
  parts.element = page("tasks", "Tasks", null, parts.note, parts.board);
  return parts;
}

function addForm(app, load) {
  const title = el("textarea", { id: "task-title", rows: 2 });
  const after = el("input", { type: "text", id: "task-after", placeholder: "task ids, optional", autocomplete: "off", spellcheck: false });
  const result = el("p", { id: "task-result", class: "small", role: "status" });
  const submit = el("button", { class: "primary" }, "Add");
  const form = el(
    "form",
    { id: "task-form" },
    el("label", { for: "task-title" }, "What to do"),
    title,
    el("label", { for: "task-after" }, "After"),
    el("div", { class: "row" }, after, submit),
    result,
  );
  onSubmit({ form, submit, result, fields: { title, after } }, async () => {
    filledIn("title", title);
    const task = await app.api.send("POST", "/v1/tasks", { title: title.value, after: after.value.split(/[\s,]+/).filter((id) => id !== "") });
    form.reset();
    load();
    return `Added ${task.id}.`;
  });
  return form;
}

function draw(parts, view) {
  const { board } = view;
  const warning = view.problem || (board?.unreadable > 0 ? `${counted(board.unreadable, "task")} cannot be shown by this release of Hearsay.` : "");
  setText(parts.note, visible(warning) || (board === null ? "Reading the board …" : ""));
  parts.note.classList.toggle("warn", warning !== "");
  parts.board.hidden = board === null;
  if (board === null) {
    return;
  }
  const nobody = el("li", { class: "quiet", "data-key": "" }, "None is here. An assistant joins through ", el("code", {}, "hearsay mcp"), ", or through an agent with ", el("code", {}, "-mcp=on"), ".");
  showRows(parts.assistants, board.assistants.length > 0 ? board.assistants.map((one) => assistantRow(one, board)) : [nobody]);
  for (const { name, none } of STAGES) {
    const { total, tasks } = board[name];
    const stage = parts.stages.get(name);
    setText(stage.total, count(total));
    showRows(stage.list, tasks.map((task) => taskRow(task, view)));
    setText(stage.more, total === 0 ? none : total > tasks.length ? `and ${count(total - tasks.length)} more` : "");
  }
}

function assistantRow({ name, client, doing }, board) {
  const tasks = board.working.tasks.filter((task) => task.holder === name).map((task) => task.id);
  const paths = board.paths.filter((path) => path.holder === name).map((path) => path.path);
  const held = [...tasks, ...paths];
  const tags = held.slice(0, LIMIT).map((text) => el("code", { class: "tag" }, shown(text)));
  return el(
    "li",
    { "data-key": name },
    el("div", { class: "row" }, memberLink(name), client === "" ? null : el("span", { class: "quiet" }, shown(client)), doing === "" ? null : shown(doing, TITLE_LETTERS)),
    el("div", { class: "tags" }, held.length === 0 ? el("span", { class: "quiet" }, "holds nothing") : tags, held.length > LIMIT ? `and ${count(held.length - LIMIT)} more` : null),
  );
}

function taskRow(task, view) {
  const open = view.open.has(task.id);
  const onclick = () => {
    if (!view.open.delete(task.id)) {
      view.open.add(task.id);
    }
    view.redraw();
  };
  const heading = el("button", { type: "button", class: "plain", "aria-expanded": String(open), onclick }, shown(cut(task.title.trim().split(/\r?\n/)[0], TITLE_LETTERS), TITLE_LETTERS));
  return el("li", { "data-key": task.id }, heading, el("p", { class: "quiet small" }, el("code", {}, task.id), " ", ...summary(task)), open ? details(task) : null);
}

function summary({ holder, results, waits_for: waitsFor }) {
  if (results.length > 1) {
    return [el("strong", { class: "twice" }, `done ${results.length} times, in a split`)];
  }
  if (results.length === 1) {
    return ["by ", shown(results[0].by)];
  }
  if (holder !== "") {
    return ["held by ", shown(holder)];
  }
  return waitsFor.length > 0 ? ["after ", shown(waitsFor.join(", "))] : [];
}

function details({ title, by, results }) {
  const block = (heading, text) => [el("p", { class: "quiet small" }, heading), el("div", { class: "whole" }, text.split(/\r?\n/).map(visible).join("\n"))];
  return [...block(`Added by ${visible(by)}`, title), ...results.flatMap((result) => block(`Result of ${visible(result.by)}; ${counted(result.agreed, "member")} agreed`, result.text))];
}
