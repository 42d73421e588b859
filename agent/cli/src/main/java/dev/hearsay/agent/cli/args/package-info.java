/** Reads flags and arguments as Go's programs do, and reports wrong ones. */
@NullMarked
package dev.hearsay.agent.cli.args;

import org.jspecify.annotations.NullMarked;
