/**
 * What browsers are given: the dashboard, the lab's pages and the manual. The lab's engine comes from {@code
 * hearsay-lab}.
 *
 * <p>The pages are plain ES modules, so the build needs no Node toolchain. They display untrusted names and never build
 * markup from strings. Nodes are drawn on a canvas: SVG is too slow for 10,000, and so is WebGL without a graphics
 * card.
 *
 * <p>The engine runs in a worker. A page rewinds by undoing logged records and forks by replaying from the seed,
 * because snapshots would take gigabytes.
 */
@NullMarked
package dev.hearsay.web;

import org.jspecify.annotations.NullMarked;
