/**
 * Discovery and load balancing for Spring Cloud.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.spring.cloud;

import org.jspecify.annotations.NullMarked;
