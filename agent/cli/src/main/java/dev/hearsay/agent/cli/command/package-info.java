/** The base classes of commands: common flags, the connection to an agent, and output formats. */
@NullMarked
package dev.hearsay.agent.cli.command;

import org.jspecify.annotations.NullMarked;
