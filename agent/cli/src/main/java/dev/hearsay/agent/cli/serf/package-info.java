/** The commands that Serf has too. Their flags, output and exit codes are Serf's. */
@NullMarked
package dev.hearsay.agent.cli.serf;

import org.jspecify.annotations.NullMarked;
