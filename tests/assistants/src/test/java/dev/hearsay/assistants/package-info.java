/** The real clients of MCP and A2A against real agents. */
@NullMarked
package dev.hearsay.assistants;

import org.jspecify.annotations.NullMarked;
