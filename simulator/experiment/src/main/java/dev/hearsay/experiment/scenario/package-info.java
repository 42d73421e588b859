/**
 * What is to happen in an experiment, and how it is read from a YAML file.
 *
 * <p>{@link dev.hearsay.experiment.scenario.ScenarioFile} reads; everything that is wrong with a file is told at once, each mistake
 * with its line, key, value and rule. {@code docs/modules/scenarios.md} is the schema for people.
 *
 * <p>The reader walks the YAML tree, because data binding would stop at the first mistake. It finds protocol settings
 * by their setters, so a new setting needs no code here.
 */
@NullMarked
package dev.hearsay.experiment.scenario;

import org.jspecify.annotations.NullMarked;
