/** Shows the current page in the list of pages, and unfolds the page's contents where they have a column of their own. */
const current = document.querySelector(".contents [aria-current]");
if (current) {
  current.closest(".contents").scrollTop = current.offsetTop - innerHeight / 2;
}

const wide = matchMedia("(min-width: 1201px)");
const unfold = () => document.querySelector(".outline details")?.toggleAttribute("open", wide.matches);
wide.addEventListener("change", unfold);
unfold();
