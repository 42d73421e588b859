/** What can be done about a member: have it regarded as left; and of the agent's own, change its tags, or leave. */
import { path } from "../api.js";
import { el } from "../common/dom.js";
import { confirm } from "../dialog.js";
import { ownName, statusOf } from "../store.js";
import { cut, visible } from "../text.js";
import { formProblem } from "./form.js";
import { tagsForm } from "./tags.js";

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
  const tags = tagsForm(app);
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
      { class: "card writes", id: "actions", "aria-labelledby": "actions-title" },
      el("h2", { id: "actions-title" }, "Actions"),
      forcePart,
      ownPart,
      result,
    ),
    draw: (member) => {
      const own = member !== undefined && member.name === ownName(app.state);
      forcePart.hidden = own || member === undefined;
      ownPart.hidden = !own;
      force.disabled = member === undefined || statusOf(member) !== "failed";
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
      "This stops no process. Make sure that it has stopped, and is not running beyond a network partition.",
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
