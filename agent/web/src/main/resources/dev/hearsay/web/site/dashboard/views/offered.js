/** The services on a member's page. They are read from time to time: that page has no connection to spare for another stream. */
import { query } from "../api.js";
import { keyOf, worstFirst } from "../catalog.js";
import { el, setText } from "../common/dom.js";
import { count } from "../format.js";
import { visible } from "../text.js";
import { health, instanceLink } from "./instance.js";
import { card } from "./parts.js";
import { showRows } from "./rows.js";

/** Most instances that are listed. */
const MOST = 10;

/** Makes the card; {element, load(member's name)}. */
export function offeredCard(api) {
  const list = el("ul", { class: "names", id: "member-services" });
  const note = el("p", { class: "quiet small" });
  const row = (instance) => el("li", { "data-key": keyOf(instance) }, el("span", {}, instanceLink(instance)), health(instance.status));
  const show = (instances, text) => {
    showRows(list, instances.sort(worstFirst).slice(0, MOST).map(row));
    setText(note, text);
  };
  let current = null;
  const load = async (member) => {
    if (member !== current) {
      current = member;
      show([], "");
    }
    const { instances = [], error } = await api.get("/v1/instances" + query([["member", member]])).catch((e) => ({ error: e }));
    if (member === current) {
      const more = instances.length > MOST ? `The Services page has ${count(instances.length - MOST)} more.` : "";
      show(instances, error !== undefined ? visible(error.message) : instances.length === 0 ? "It offers no service." : more);
    }
  };
  return { element: card("offered-title", "Services", null, list, note), load };
}
