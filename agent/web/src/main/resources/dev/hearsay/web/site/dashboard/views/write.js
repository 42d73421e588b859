/** The form that writes to a collection of shared state, by its type. */
import { el } from "../common/dom.js";
import { count } from "../format.js";
import { fromBase64, payloadText, visible, withLineEndsOf } from "../text.js";
import { filledIn, formProblem, onSubmit } from "./form.js";

const TITLES = {
  map: "Put a key",
  set: "Add an element",
  counter: "Count",
  register: "Set the value",
  fact: "Set a per-member value of this agent",
};
const BUTTONS = { map: "Put", set: "Add", counter: "Add", register: "Set", fact: "Set" };

/** The time to live that leaves an expiry as it is. */
const KEEP = "keep";

/**
 * Makes the form. It is empty again after each write, so that nothing of one entry passes to the next.
 *
 * @param type of the collection
 * @param write writes what writeOf takes, and gets the entry that is edited, or null; throws what formProblem takes
 * @returns {element, edit(entry), follow(entry), forgetResult()}: edit fills the form with an entry, and follow tells it the counter that it adds to
 */
export function writeForm(type, write) {
  const fields = fieldsOf(type);
  const { key, value, ttl } = Object.fromEntries([...fields].map(([name, { input }]) => [name, input]));
  let edited = null;
  const title = el("h3", {}, TITLES[type]);
  const result = el("p", { id: "write-result", role: "status" });
  const submit = el("button", { class: "primary", id: "write-submit" }, BUTTONS[type]);
  const cancel = el("button", { type: "button", id: "write-cancel", hidden: true, onclick: () => begin(null) }, "Cancel");
  const element = el(
    "form",
    { id: "write-form", class: "stack", noValidate: true },
    title,
    [...fields.values()].flatMap(({ label, input, name }) => [el("label", { for: `write-${name}` }, label), input]),
    el("div", { class: "row" }, submit, cancel, result),
  );
  const begin = (entry) => {
    edited = entry;
    element.reset();
    formProblem(element, result, null);
    title.textContent = entry === null ? TITLES[type] : "Edit the value";
    cancel.hidden = entry === null;
    key?.toggleAttribute("readonly", entry !== null);
  };
  onSubmit({ form: element, submit, result, fields: inputsByApiName(type, fields) }, async () => {
    if (key !== undefined && edited === null) {
      filledIn(type === "set" ? "element" : "key", key);
    }
    const typed = Object.fromEntries([...fields].map(([name, { input }]) => [name, input.value]));
    const answer = await write(edited === null ? typed : { ...typed, ...originalBytes(edited, typed.value) }, edited);
    begin(null);
    return answer.value === undefined ? "Written, and spreading to the other members." : `Now ${count(answer.value)} here, and spreading to the other members.`;
  });
  return {
    element,
    edit: (entry) => {
      begin(entry);
      if (key !== undefined) {
        key.value = visible(payloadText(entry.key, entry.keyBase64));
      }
      if (ttl !== undefined) {
        ttl.value = entry.ttl === undefined ? "" : KEEP;
      }
      value.value = entry.value ?? "";
      result.textContent = entry.value === undefined ? `The value is not text (${payloadText(undefined, entry.valueBase64)}). It stays unless you type another.` : "";
      value.focus();
    },
    forgetResult: () => formProblem(element, result, null),
    // The default shows only until the reader types.
    follow: (counter) => (ttl.defaultValue = counter.ttl === undefined ? "" : KEEP),
  };
}

/* The fields cannot hold every key and value, so what the reader has not changed comes from the entry. */
function originalBytes(entry, typed) {
  const original = entry.value ?? "";
  const value = withLineEndsOf(original, typed);
  return {
    ...(entry.keyBase64 === undefined ? {} : { key: fromBase64(entry.keyBase64) }),
    ...(value === original ? { valueBase64: entry.valueBase64 } : { value }),
  };
}

function fieldsOf(type) {
  const fields = new Map();
  const add = (name, label, input) => fields.set(name, { name, label, input });
  const line = (name, more) => el("input", { id: `write-${name}`, autocomplete: "off", spellcheck: false, ...more });
  if (type !== "counter" && type !== "register") {
    add("key", type === "set" ? "Element" : "Key", line("key"));
  }
  if (type === "counter") {
    add("amount", "Amount; a negative one subtracts", line("amount", { inputMode: "numeric", defaultValue: "1", class: "short" }));
  } else if (type !== "set") {
    add("value", "Value (text)", el("textarea", { id: "write-value", rows: 2, spellcheck: false }));
  }
  if (type !== "fact") {
    add("ttl", `Time to live, such as 10m or 1h30m; empty for none, or “${KEEP}” to leave it as it is`, line("ttl", { class: "short" }));
  }
  return fields;
}

/* The agent names a part of the path as its route does, and an element as its body does. */
function inputsByApiName(type, fields) {
  const key = fields.get("key")?.input;
  const all = {
    value: fields.get("value")?.input,
    ttl: fields.get("ttl")?.input,
    amount: fields.get("amount")?.input,
    key,
    element: key,
    name: type === "fact" ? key : undefined,
  };
  return Object.fromEntries(Object.entries(all).filter(([, input]) => input !== undefined));
}
