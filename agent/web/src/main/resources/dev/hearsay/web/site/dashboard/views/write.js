/** The form that writes to a collection of shared state, by its type. */
import { el } from "../common/dom.js";
import { count } from "../format.js";
import { payloadText } from "../text.js";
import { filledIn, onSubmit } from "./form.js";

const TITLES = {
  map: "Put a key",
  set: "Add an element",
  counter: "Count",
  register: "Set the value",
  fact: "Set a fact of this agent",
};
const BUTTONS = { map: "Put", set: "Add", counter: "Add", register: "Set", fact: "Set" };

/**
 * Makes the form.
 *
 * @param type of the collection
 * @param write writes {key, value, ttl, amount}; throws what formProblem takes
 * @returns {element, edit(entry)}: edit fills the form with an entry
 */
export function writeForm(type, write) {
  const fields = fieldsOf(type);
  const result = el("p", { id: "write-result", role: "status" });
  const submit = el("button", { class: "primary", id: "write-submit" }, BUTTONS[type]);
  const element = el(
    "form",
    { id: "write-form", class: "stack", noValidate: true },
    el("h3", {}, TITLES[type]),
    [...fields.values()].flatMap(({ label, input, name }) => [el("label", { for: `write-${name}` }, label), input]),
    el("div", { class: "row" }, submit, result),
  );
  onSubmit({ form: element, submit, result, fields: inputsByApiName(type, fields) }, async () => {
    if (fields.has("key")) {
      filledIn(type === "set" ? "element" : "key", fields.get("key").input);
    }
    const answer = await write(Object.fromEntries([...fields].map(([name, { input }]) => [name, input.value])));
    return answer.value === undefined ? "Written, and spreading to the other members." : `Now ${count(answer.value)} here, and spreading to the other members.`;
  });
  return {
    element,
    edit: (entry) => {
      if (fields.has("key")) {
        fields.get("key").input.value = entry.key ?? "";
      }
      fields.get("value").input.value = typeof entry.value === "string" ? entry.value : "";
      result.textContent =
        typeof entry.value === "string"
          ? ""
          : `The value is not text (${payloadText(undefined, entry.valueBase64)}): what you write replaces it.`;
      fields.get("value").input.focus();
    },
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
    add("amount", "Amount; a negative one subtracts", line("amount", { inputMode: "numeric", value: "1", class: "short" }));
  } else if (type !== "set") {
    add("value", "Value (text)", el("textarea", { id: "write-value", rows: 2, spellcheck: false }));
  }
  if (type !== "fact") {
    add("ttl", "Time to live, such as 10m or 1h30m; empty for none", line("ttl", { class: "short" }));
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
