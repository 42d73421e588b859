/** The command {@code services}. */
@NullMarked
package dev.hearsay.agent.cli.service;

import org.jspecify.annotations.NullMarked;
