/**
 * Service discovery: which member offers what, where, and whether it is healthy. Start with
 * {@link dev.hearsay.api.service.Services}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.api.service;

import org.jspecify.annotations.NullMarked;
