/**
 * Members with data of their own learn one classifier of images. {@code Learning} is the command. {@code SimulatedRun} shows the use of
 * {@code hearsay-learning} from Java, and {@code train.py} the use from PyTorch.
 */
@NullMarked
package dev.hearsay.examples.learning;

import org.jspecify.annotations.NullMarked;
