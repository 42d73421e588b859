/**
 * Health, an endpoint and metrics for Spring Boot's actuator.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.spring.actuator;

import org.jspecify.annotations.NullMarked;
