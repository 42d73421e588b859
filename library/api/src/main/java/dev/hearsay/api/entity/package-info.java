/**
 * An owner for each key of a database. Start with {@link dev.hearsay.api.entity.Entities}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.api.entity;

import org.jspecify.annotations.NullMarked;
