/** The commands for shared state, backups and models. */
@NullMarked
package dev.hearsay.agent.cli.data;

import org.jspecify.annotations.NullMarked;
