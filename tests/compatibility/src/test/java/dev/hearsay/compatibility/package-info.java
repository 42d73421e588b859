/**
 * Tests of the two promises in {@code docs/migrate/upgrading.md}. What the last release offered is kept as data in
 * {@code src/test/resources/compatibility}, and samples of what each release stored are in {@code src/test/resources/stored}.
 */
@org.jspecify.annotations.NullMarked
package dev.hearsay.compatibility;
