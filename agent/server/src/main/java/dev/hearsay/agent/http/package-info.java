/**
 * The agent's HTTP interface, a class for each address at which an agent may listen: {@link dev.hearsay.agent.http.HttpServer} has everything,
 * {@link dev.hearsay.agent.http.ProbeServer} what probes ask, {@link dev.hearsay.agent.http.LabServer} pages alone. Each package uses only
 * those below it:
 *
 * <pre>
 * http      which server answers what, at which address
 * routes    what can be asked: a class for each part of the interface, all in AllRoutes
 * stream    what happens, as it happens: feeds, and their server-sent events
 * figures   what was counted: metrics for Prometheus, samples of the last minutes, the past of members
 * server    HTTP itself: listeners, connections, limits, access rules, pages
 * json      records as JSON, and refusals
 * </pre>
 *
 * <p>Nothing here is loaded by a short command.
 */
@NullMarked
package dev.hearsay.agent.http;

import org.jspecify.annotations.NullMarked;
