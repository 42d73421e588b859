/** The bar at the top of the pages that speak both languages. */
import { byId, el } from "../common/dom.js";
import { chooseTheme, chosenTheme } from "../common/theme.js";
import { language, text } from "./language.js";

const PLACES = [["tour.html", "page.explainer"], ["lab.html", "page.lab"], ["docs/README.html", "page.docs"]];
const LANGUAGES = [["en", "English"], ["ru", "Русский"]];
const THEMES = [["system", "theme.system"], ["light", "theme.light"], ["dark", "theme.dark"]];

/** Adds the links and the choices to the element with the id "bar". `current` is the link that leads to this page, if any. */
export function fillBar(current) {
  const places = PLACES.map(([href, key]) => el("a", { href, "aria-current": href === current && "page" }, text(key)));
  const languages = LANGUAGES.map(([lang, title]) =>
    el("a", { lang, hreflang: lang, "data-language": lang, "aria-current": lang === language && "true" }, el("abbr", { title }, lang.toUpperCase())));
  const theme = el("select", { id: "theme", "aria-label": text("page.theme"), onchange: () => chooseTheme(theme.value) },
    THEMES.map(([value, key]) => el("option", { value, selected: value === chosenTheme() }, text(key))));
  byId("bar").append(
    el("nav", { "aria-label": text("page.places") }, places),
    el("div", { class: "end" }, el("nav", { id: "languages", "aria-label": text("page.languages") }, languages), theme));
  pointLanguages(location.hash.slice(1));
}

/** Points the links of the language switch to where the reader is: what follows the "#", or "". */
export function pointLanguages(place) {
  for (const link of byId("languages").children) {
    link.setAttribute("href", `?lang=${link.lang}${place ? `#${place}` : ""}`);
  }
}
