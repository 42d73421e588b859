/**
 * Starts several applications as one cluster in a JUnit test.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.spring.test;

import org.jspecify.annotations.NullMarked;
