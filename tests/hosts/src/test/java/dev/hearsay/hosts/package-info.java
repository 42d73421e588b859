/** Hearsay on several hosts: network namespaces of one machine, joined by virtual cables. */
@NullMarked
package dev.hearsay.hosts;

import org.jspecify.annotations.NullMarked;
