/**
 * What can be asked of an agent over HTTP. {@link dev.hearsay.agent.http.routes.AllRoutes} lists it; each {@code ...Routes} class is a part of
 * that list, with the records that it takes and answers.
 */
@NullMarked
package dev.hearsay.agent.http.routes;

import org.jspecify.annotations.NullMarked;
