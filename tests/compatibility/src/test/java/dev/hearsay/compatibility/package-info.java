/**
 * What Hearsay offered in its releases, kept as data in {@code src/test/resources/compatibility}, and the tests that it still does:
 * classes, commands, HTTP, settings and figures. {@code docs/migrate/compatibility.md} is the page about it.
 */
@org.jspecify.annotations.NullMarked
package dev.hearsay.compatibility;
