/**
 * Shows which token is in use, and lets its rights decide what the page offers. Elements take part by their class: `writes` needs an
 * admin token, `read-only` stands in for it, and `data` needs the right to read shared data. The agent enforces the rights in any case.
 */
import { byId } from "./common/dom.js";
import { shown, visible } from "./text.js";

/** Applies the rights once they are known, and then calls `known`. They do not change while the page lives. */
export function applyRights(app, known) {
  byId("sign-out").addEventListener("click", () => app.session.signOut());
  app.frames.watch(["rights"], () => {
    const { name, scope, reads_data: readsData, description } = app.state.rights;
    document.body.dataset.writes = String(scope === "admin");
    document.body.dataset.data = String(readsData);
    byId("signed-in").hidden = name === "";
    byId("token-name").replaceChildren("Token ", shown(name, 24), scope === "admin" ? "" : ", read-only here");
    byId("token-name").title = `This token ${visible(description)}.`;
    known();
  });
}
