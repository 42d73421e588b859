/** Forwards from a page's old address. The reader's anchor is kept, unless the new address has its own. */
const target = new URL(document.querySelector("link[rel=canonical]").href);
target.hash ||= location.hash;
location.replace(target);
