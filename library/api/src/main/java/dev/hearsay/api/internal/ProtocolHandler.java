package dev.hearsay.api.internal;

import dev.hearsay.api.message.RequestHandler;
import java.util.concurrent.CompletionStage;

/**
 * Handles a request of one of Hearsay's own modules. Unlike an application's handler, it keeps answering during a
 * graceful shutdown. It runs on the member's thread and must not block.
 */
@FunctionalInterface
public interface ProtocolHandler<Q, R> extends RequestHandler<Q, CompletionStage<R>> {}
