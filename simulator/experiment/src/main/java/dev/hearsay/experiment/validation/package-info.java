/**
 * The papers' figures measured again: the models of {@code epidemic} and the production code side by side with what was
 * published. {@link dev.hearsay.experiment.validation.Validation} runs everything and writes {@code docs/reference/validation.md}.
 *
 * <p>Running both separates a misreading of a paper from a fault in the protocol. Tests run a small form of each
 * section. They do not check that the figures on the page are current, which takes minutes.
 */
@NullMarked
package dev.hearsay.experiment.validation;

import org.jspecify.annotations.NullMarked;
