/** Highlights code blocks, and gives each a copy button. */
/* global hljs */
import { el } from "../common/dom.js";

const FEEDBACK_MILLIS = 2000;

async function copy(code, button) {
  try {
    await navigator.clipboard.writeText(code.textContent.trimEnd());
    button.textContent = "Copied";
  } catch {
    // The clipboard API needs HTTPS or localhost, and an agent may serve the manual with neither.
    getSelection().selectAllChildren(code);
    button.textContent = document.execCommand("copy") ? "Copied" : "Press Ctrl-C";
  }
  setTimeout(() => (button.textContent = "Copy"), FEEDBACK_MILLIS);
}

// A text block shows output, which nobody copies.
for (const code of document.querySelectorAll("pre > code:not(.language-text)")) {
  if (hljs.getLanguage(code.className.replace("language-", ""))) {
    hljs.highlightElement(code);
  }
  const button = el("button", { type: "button", class: "copy", "aria-live": "polite", onclick: () => copy(code, button) }, "Copy");
  const listing = el("div", { class: "listing" }, button);
  code.parentElement.replaceWith(listing);
  listing.append(code.parentElement);
}
