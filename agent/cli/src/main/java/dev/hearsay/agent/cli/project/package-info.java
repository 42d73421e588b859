/** The commands {@code mcp} and {@code tasks}, which join a project of AI assistants. */
@NullMarked
package dev.hearsay.agent.cli.project;

import org.jspecify.annotations.NullMarked;
