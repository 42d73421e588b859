/** What can be done about a member: have it regarded as left; and of the agent's own, change its tags, or leave. */
import { path } from "../api.js";
import { el } from "../common/dom.js";
import { confirm } from "../dialog.js";
import { ownName } from "../store.js";
import { cut, visible } from "../text.js";
import { formProblem } from "./form.js";

/** Most tags of the form: a member's all have to fit into 512 bytes. */
const MOST_TAGS = 100;

/** Makes the card; {element, draw(member), reset()}. */
export function actionsCard(app, name) {
  const result = el("p", { id: "action-result", role: "status" });
  const force = el("button", { type: "button", class: "danger", id: "force-leave" }, "Force leave …");
  const prune = el("input", { type: "checkbox", id: "force-leave-prune" });
  const forceNote = el("p", { class: "quiet", id: "force-leave-note" });
  const forcePart = el(
    "div",
    {},
    forceNote,
    el("div", { class: "row" }, force, el("label", { class: "check" }, prune, "remove it from the list at once (prune)")),
  );
  const tags = tagsForm(app, result);
  const leave = el("button", { type: "button", class: "danger", id: "leave" }, "Leave …");
  const ownPart = el(
    "div",
    {},
    tags.element,
    el("h3", { class: "apart" }, "Leave"),
    el("p", { class: "quiet" }, "Leaves the cluster and stops the agent that serves this page."),
    leave,
  );
  force.addEventListener("click", () => forceLeave(app, name(), prune.checked, result));
  leave.addEventListener("click", () => leaveCluster(app, result));
  return {
    element: el(
      "section",
      { class: "card", id: "actions", "aria-labelledby": "actions-title" },
      el("h2", { id: "actions-title" }, "Actions"),
      forcePart,
      ownPart,
      result,
    ),
    draw: (member) => {
      const own = member !== undefined && member.name === ownName(app.state);
      forcePart.hidden = own || member === undefined;
      ownPart.hidden = !own;
      force.disabled = member?.status !== "failed";
      forceNote.textContent = force.disabled
        ? "Only a failed member can be forced to leave."
        : "This member has failed. If it will not come back, mark it as left.";
      if (own) {
        tags.fill(member.tags);
      }
    },
    reset: () => {
      result.textContent = "";
      prune.checked = false;
      tags.reset();
    },
  };
}

async function forceLeave(app, name, prune, result) {
  const sure = await confirm(
    `Mark '${cut(visible(name), 60)}' as left?`,
    [
      "All members will treat it as gone for good, and stop trying to reach it.",
      prune ? "They will forget it at once, along with its tags and history." : "They will list it as left for about a day.",
      "This stops no process. Make sure that it has stopped, and is not running beyond a split.",
    ],
    "Force leave",
  );
  if (sure) {
    await tell(result, () => app.api.send("POST", path("v1", "members", name, "force-leave"), { prune }), "Sent to all members.");
  }
}

async function leaveCluster(app, result) {
  const own = ownName(app.state);
  const sure = await confirm(
    `Make this agent, '${cut(visible(own), 60)}', leave?`,
    [
      "It will leave the cluster gracefully, and its process will exit.",
      "This page will lose its connection. You can restart the agent only on its machine.",
    ],
    "Leave and stop",
  );
  if (sure) {
    await tell(result, () => app.api.send("POST", "/v1/leave"), "The agent has left and is stopping.");
  }
}

async function tell(result, act, done) {
  try {
    await act();
    formProblem(result.parentElement, result, null);
    result.textContent = done;
  } catch (e) {
    formProblem(result.parentElement, result, e);
  }
}

/* A key and its value; changed() is called when it is taken away. */
function tagRow(key, value, changed) {
  const field = (name, text, label, placeholder) =>
    el("input", { class: name, value: text, "aria-label": label, autocomplete: "off", spellcheck: false, placeholder });
  const away = el("button", { type: "button", class: "plain danger", "aria-label": "Remove this tag" }, "✕");
  const fields = [field("tag-key", key, "Tag", "tag"), field("tag-value", value, "Tag value", "value")];
  const line = el("div", { class: "row tag-row" }, fields, away);
  away.addEventListener("click", () => {
    line.remove();
    changed();
  });
  return line;
}

/* Rows of key and value. What the reader has begun to write is not overwritten by what the agent says meanwhile. */
function tagsForm(app, result) {
  const rows = el("div", { class: "tag-rows", id: "tag-rows" });
  let touched = false;
  let told = "";
  const touch = () => {
    touched = true;
  };
  const add = el("button", { type: "button", id: "tag-add" }, "Add a tag");
  add.addEventListener("click", () => {
    if (rows.childElementCount < MOST_TAGS) {
      rows.append(tagRow("", "", touch));
      rows.lastChild.firstChild.focus();
      touch();
    }
  });
  const form = el(
    "form",
    { id: "tags-form", class: "stack", noValidate: true },
    el("h3", {}, "Tags"),
    rows,
    el("div", { class: "row" }, add, el("button", { class: "primary", id: "tags-submit" }, "Save tags")),
  );
  form.addEventListener("input", touch);
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const pairs = [...rows.children]
      .map((line) => [...line.querySelectorAll("input")].map((input) => input.value))
      .filter(([key, value]) => key !== "" || value !== "");
    const save = () => {
      if (pairs.some(([key]) => key.trim() === "")) {
        throw new Error("tags: a value needs a tag name");
      }
      return app.api.send("PUT", "/v1/agent/tags", { tags: Object.fromEntries(pairs) });
    };
    await tell(result, save, "Saved, and sent to all members.");
    touched = result.classList.contains("problem");
  });
  return {
    element: form,
    fill: (tags) => {
      const text = JSON.stringify(tags);
      if (!touched && text !== told) {
        told = text;
        rows.replaceChildren(
          ...Object.keys(tags)
            .sort()
            .map((key) => tagRow(key, tags[key], touch)),
        );
      }
    },
    reset: () => {
      touched = false;
      told = "";
    },
  };
}
