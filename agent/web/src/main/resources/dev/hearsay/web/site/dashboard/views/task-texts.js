/** The messages and notes beside the task board. */
import { el } from "../common/dom.js";
import { count } from "../format.js";
import { shown, visible, withLineEndsOf } from "../text.js";
import { filledIn } from "./form.js";
import { card } from "./parts.js";
import { showRows } from "./rows.js";
import { boardForm, formDialog, labelled } from "./task-forms.js";

const MESSAGES_SHOWN = 50;

/** A member's text under a small heading. */
export function textBlock(heading, text) {
  return [el("p", { class: "quiet small" }, visible(heading)), text === "" ? null : el("div", { class: "whole" }, text.split(/\r?\n/).map(visible).join("\n"))];
}

/** A heading that opens and closes a row, whose key is then in `view.open`. */
export function opener(key, view, ...content) {
  const onclick = () => {
    if (!view.open.delete(key)) {
      view.open.add(key);
    }
    view.redraw();
  };
  return el("button", { type: "button", class: "plain", "aria-expanded": String(view.open.has(key)), onclick }, ...content);
}

/** Makes the card of messages; {element, draw()}. */
export function messagesCard(view) {
  const list = el("ul", { id: "board-messages", class: "tasks", tabIndex: 0, "aria-labelledby": "board-messages-title" });
  const text = el("input", { type: "text", id: "message-text", autocomplete: "off" });
  const to = el("select", { id: "message-to" });
  const rows = el("div", { class: "pair" }, labelled("Message", text), labelled("To", to));
  const form = boardForm("message", { rows, label: "Send", fields: { text } }, async () => {
    filledIn("text", text);
    const sent = await view.api.send("POST", "/v1/board/messages", { text: text.value, to: to.value });
    text.value = "";
    view.load();
    return visible(`Sent to ${sent.to.map((name) => (sent.absent.includes(name) ? `${name} (absent)` : name)).join(", ")}.`);
  });
  const draw = () => {
    // The chosen name stays, so that a message for one never goes to all.
    const names = new Set(["", to.value, ...view.board.assistants.map((one) => one.name), ...view.board.absent]);
    showRows(to, [...names].sort().map((name) => el("option", { value: name, "data-key": name }, visible(name) || "all")));
    const latest = view.messages.slice(-MESSAGES_SHOWN).reverse().map(messageRow);
    const older = view.messages.length - latest.length;
    showRows(list, older > 0 ? [...latest, el("li", { "data-key": "" }, `and ${count(older)} older`)] : latest);
  };
  return { element: card("board-messages-title", "Messages", null, form, list), draw };
}

function messageRow({ from, to, at, text }) {
  return el("li", { "data-key": `${from} ${at}` }, textBlock(`${from} to ${to || "all"}, ${new Date(at).toLocaleString()}`, text));
}

/** Makes the card of notes; {element, draw()}. */
export function notesCard(view) {
  const list = el("ul", { id: "board-notes", class: "tasks" });
  const none = el("p", { class: "quiet small" }, "No notes.");
  const add = el("button", { type: "button", id: "note-add", class: "end writes", onclick: () => editNote({ key: "", versions: [] }, view) }, "New note");
  const draw = () => {
    none.hidden = view.notes.length > 0 || view.problem !== "";
    showRows(list, view.notes.map((note) => noteRow(note, view)));
  };
  return { element: card("board-notes-title", "Notes", add, list, none), draw };
}

function noteRow(note, view) {
  const { key, versions } = note;
  const several = versions.length > 1;
  const edit = el("button", { type: "button", "data-action": "edit", onclick: () => editNote(note, view) }, several ? "Merge" : "Edit");
  const blocks = () => versions.flatMap(({ by, at, text }) => textBlock(`Written by ${by}, ${new Date(at).toLocaleString()}`, text));
  return el(
    "li",
    { "data-key": key, "data-versions": versions.map((one) => one.id).join() },
    opener(`note ${key}`, view, shown(key), several ? el("strong", { class: "twice small" }, ` ${versions.length} concurrent versions`) : null),
    view.open.has(`note ${key}`) ? [...blocks(), el("div", { class: "task-buttons writes" }, edit)] : null,
  );
}

function editNote(note, { api, load }) {
  const isNew = note.key === "";
  const key = el("input", { type: "text", id: "change-key", value: note.key, readOnly: !isNew, autocomplete: "off" });
  const before = note.versions.map((one) => one.text).join("\n\n");
  const text = el("textarea", { id: "change-text", rows: 8, value: before });
  const rows = [...labelled("Key", key), ...labelled("Text; empty deletes the note", text)];
  const replaces = note.versions.map((one) => one.id);
  formDialog(isNew ? "New note" : "Edit note", { rows, label: "Save" }, () => api.send("POST", "/v1/board/notes", { key: isNew ? key.value : note.key, text: withLineEndsOf(before, text.value), replaces }).then(load));
}
