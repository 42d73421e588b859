/**
 * Carries Spring's STOMP messages and Spring Cloud Bus over topics, in place of a broker.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.spring.relay;

import org.jspecify.annotations.NullMarked;
