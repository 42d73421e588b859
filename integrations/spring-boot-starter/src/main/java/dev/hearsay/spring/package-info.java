/**
 * Runs a member with a Spring Boot application, and registers its web server as a service.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.spring;

import org.jspecify.annotations.NullMarked;
