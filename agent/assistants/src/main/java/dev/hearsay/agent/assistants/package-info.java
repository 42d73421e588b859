/**
 * The task board and MCP over HTTP. {@link dev.hearsay.agent.assistants.AssistantRoutes} adds them to an agent's server,
 * which knows neither.
 */
@NullMarked
package dev.hearsay.agent.assistants;

import org.jspecify.annotations.NullMarked;
