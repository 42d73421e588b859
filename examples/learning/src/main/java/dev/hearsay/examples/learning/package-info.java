/** Trainers with data of their own learn one model. */
@NullMarked
package dev.hearsay.examples.learning;

import org.jspecify.annotations.NullMarked;
