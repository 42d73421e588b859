/** Who may do what over HTTP: named tokens, the scope of each route, HTTPS, and the log of changes and refusals. */
@NullMarked
package dev.hearsay.agent.access;

import org.jspecify.annotations.NullMarked;
