/**
 * What the remote interfaces of an agent have in common: {@code http} and {@code rpc} call it, and translate only their own format and
 * errors.
 */
@NullMarked
package dev.hearsay.agent.remote;

import org.jspecify.annotations.NullMarked;
