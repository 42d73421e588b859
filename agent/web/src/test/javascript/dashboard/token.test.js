/** The dialog that asks for the token. Run by PagesTest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { tokenForm } from "../../site/dashboard/views/token.js";

globalThis.document = {
  createElement: () => Object.assign(new EventTarget(), {
    setAttribute() {}, append() {}, focus() {}, showModal() { this.open = true; }, close() { this.open = false; },
  }),
};

test("it closes once the token is accepted, even if the agent is still joining", () => {
  const state = { connection: { phase: "denied" }, rights: null };
  const watchers = {};
  const dialog = tokenForm({ state, frames: { watch: (topics, draw) => topics.forEach((topic) => (watchers[topic] = draw)) } });
  watchers.connection();
  state.connection.phase = "connecting";
  watchers.connection();
  assert.equal(dialog.open, true);
  state.rights = { scope: "admin" };
  watchers.rights();
  assert.equal(dialog.open, false);
});
