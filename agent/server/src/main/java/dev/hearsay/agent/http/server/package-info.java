/**
 * A server of HTTP, whatever it answers: {@link dev.hearsay.agent.http.server.JettyServer} has Jetty listen, {@code AccessCheck} says who may ask,
 * {@link dev.hearsay.agent.http.server.RouteTable} finds the {@link dev.hearsay.agent.http.server.Route}, which answers in an {@link
 * dev.hearsay.agent.http.server.Call}.
 */
@NullMarked
package dev.hearsay.agent.http.server;

import org.jspecify.annotations.NullMarked;
