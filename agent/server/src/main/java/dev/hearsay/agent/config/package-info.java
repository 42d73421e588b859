/**
 * An agent's flags and configuration files. {@link dev.hearsay.agent.config.Setting} is the one table of all settings.
 * {@link dev.hearsay.agent.config.ConfigSource} reads files and flags by that table, and the validated result is
 * {@link dev.hearsay.agent.config.AgentSettings}.
 */
@NullMarked
package dev.hearsay.agent.config;

import org.jspecify.annotations.NullMarked;
