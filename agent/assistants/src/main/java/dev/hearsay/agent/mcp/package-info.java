/**
 * The Model Context Protocol, and the tools that it offers. {@link dev.hearsay.agent.mcp.McpServer} answers messages,
 * whatever carries them, and {@link dev.hearsay.agent.mcp.Tools} turns calls into work on the task board.
 */
@NullMarked
package dev.hearsay.agent.mcp;

import org.jspecify.annotations.NullMarked;
