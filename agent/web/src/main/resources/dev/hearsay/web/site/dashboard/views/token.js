/** Asks for the token, when the agent wants one. It is kept for this tab, and is never part of an address. */
import { el } from "../common/dom.js";

/** Makes the form: a dialog that is open while the agent refuses. */
export function tokenForm(app) {
  const input = el("input", {
    type: "password",
    id: "token-input",
    autocomplete: "off",
    required: true,
    maxLength: 1024,
    "aria-describedby": "token-problem",
  });
  const problem = el("p", { id: "token-problem", role: "alert" });
  const form = el(
    "form",
    { id: "token-form" },
    el("h2", { id: "token-title" }, "The agent needs a token"),
    el(
      "p",
      {},
      "Enter the one from ",
      el("code", {}, "-token-file"),
      " or ",
      el("code", {}, "-http-access-file"),
      ", or the one that ",
      el("code", {}, "hearsay tasks dashboard"),
      " printed. The Debian package keeps its token in ",
      el("code", {}, "/etc/hearsay/token"),
      ". The token stays in this tab until you close it.",
    ),
    el("label", { for: "token-input" }, "Token"),
    el("div", { class: "row" }, input, el("button", { class: "primary", id: "token-submit" }, "Connect")),
    problem,
  );
  const dialog = el("dialog", { class: "dialog", id: "token-dialog", "aria-labelledby": "token-title" }, form);
  // Without a token there is nothing to go back to. A browser closes it on a second Escape all the same.
  dialog.addEventListener("cancel", (event) => event.preventDefault());
  dialog.addEventListener("close", () => app.frames.mark("connection"));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    app.session.useToken(input.value.trim());
    input.value = "";
  });
  app.frames.watch(["connection", "rights"], () => {
    const { phase, reason } = app.state.connection;
    if (phase === "denied") {
      problem.textContent = reason === "wrong" ? "The agent refused this token." : "";
      if (!dialog.open) {
        dialog.showModal();
      }
      input.focus();
    } else if ((phase !== "connecting" || app.state.rights !== null) && dialog.open) {
      // An agent that is still joining keeps the page connecting, although it has accepted the token.
      dialog.close();
    }
  });
  return dialog;
}
