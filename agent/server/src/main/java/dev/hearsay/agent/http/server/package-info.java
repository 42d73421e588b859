/**
 * HTTP on Netty. All interfaces share {@code HttpListener}, {@code HttpConnection} and {@code AccessRules}. Consul's requests stay on
 * the event loop, because thousands of them wait at a time. All others get a thread, so their routes may block:
 *
 * <pre>
 * event loop   HttpListener -> HttpConnection -> Consul's IncomingRequest, or a ThreadedRequest
 * thread       Dispatcher -> AccessRules -> RouteTable -> a Route with its Call, or Pages -> Response
 * </pre>
 */
@NullMarked
package dev.hearsay.agent.http.server;

import org.jspecify.annotations.NullMarked;
