/** The checkout as tests see it: its modules and its files. */
@NullMarked
package dev.hearsay.repository;

import org.jspecify.annotations.NullMarked;
