/** The form for the agent's own tags. It sends only the rows that the reader has changed, and the other rows follow the agent. */
import { el } from "../common/dom.js";
import { onSubmit } from "./form.js";

/** Most rows: all tags of a member have to fit into 512 bytes. */
const MOST_TAGS = 100;

/** Makes the form; {element, fill(tags), reset()}. */
export function tagsForm(app) {
  const result = el("p", { id: "tags-result", role: "status" });
  const list = el("div", { class: "tag-rows", id: "tag-rows" });
  let rows = [];
  let told = "";
  const fill = (tags) => {
    if (told === JSON.stringify(tags)) {
      return;
    }
    told = JSON.stringify(tags);
    const stale = (row) => !row.changed() && tags[row.tag.key] !== row.tag.value;
    rows.filter(stale).forEach((row) => row.element.remove());
    rows = rows.filter((row) => !stale(row));
    for (const key of Object.keys(tags).sort().filter((each) => !rows.some((row) => row.tag?.key === each))) {
      const row = tagRow({ key, value: tags[key] });
      const next = rows.findIndex((each) => each.tag === null || each.tag.key > key);
      list.insertBefore(row.element, rows[next]?.element ?? null);
      rows.splice(next < 0 ? rows.length : next, 0, row);
    }
  };
  const reset = () => {
    list.replaceChildren();
    result.textContent = "";
    rows = [];
    told = "";
  };
  const add = el("button", { type: "button", id: "tag-add" }, "Add a tag");
  add.addEventListener("click", () => {
    if (rows.length < MOST_TAGS) {
      rows.push(tagRow(null));
      list.append(rows.at(-1).element);
      list.lastChild.firstChild.focus();
    }
  });
  const submit = el("button", { class: "primary", id: "tags-submit" }, "Save tags");
  const form = el("form", { id: "tags-form", class: "stack", noValidate: true }, el("h3", {}, "Tags"), list, el("div", { class: "row" }, add, submit, result));
  onSubmit({ form, submit, result }, async () => {
    const { tags } = await app.api.send("PATCH", "/v1/agent/tags", changesOf(rows));
    reset();
    fill(tags);
    return "Saved, and sent to all members.";
  });
  return { element: form, fill, reset };
}

function changesOf(rows) {
  const wanted = rows.map((row) => row.wanted()).filter((tag) => tag !== null);
  const changed = rows.filter((row) => row.changed());
  const set = changed.map((row) => row.wanted()).filter((tag) => tag !== null);
  if (set.some(({ key }) => key.trim() === "")) {
    throw new Error("tags: a value needs a tag name");
  }
  const twice = set.find(({ key }) => wanted.filter((tag) => tag.key === key).length > 1);
  if (twice !== undefined) {
    throw new Error(`tags: '${twice.key}' is listed twice`);
  }
  return {
    set: Object.fromEntries(set.map(({ key, value }) => [key, value])),
    remove: changed.filter((row) => row.tag !== null && !wanted.some(({ key }) => key === row.tag.key)).map((row) => row.tag.key),
  };
}

/* The row of a tag, or of a new one if that is null. wanted() gives the tag as the reader wants it, or null for none. */
function tagRow(tag) {
  const key = field("tag-key", tag?.key ?? "", "Tag", "tag");
  const value = field("tag-value", tag?.value ?? "", "Tag value", "value");
  const away = el("button", { type: "button", class: "plain danger", "aria-label": "Remove this tag", onclick: () => (element.hidden = true) }, "✕");
  const element = el("div", { class: "row tag-row" }, key.input, value.input, away);
  const wanted = () => (element.hidden || key.text() + value.text() === "" ? null : { key: key.text(), value: value.text() });
  return { element, tag, wanted, changed: () => tag === null || element.hidden || key.text() !== tag.key || value.text() !== tag.value };
}

/* An input drops line breaks, so an untouched one stands for its original text. */
function field(name, original, label, placeholder) {
  const input = el("input", { class: name, value: original, "aria-label": label, autocomplete: "off", spellcheck: false, placeholder });
  const shown = input.value;
  return { input, text: () => (input.value === shown ? original : input.value) };
}
