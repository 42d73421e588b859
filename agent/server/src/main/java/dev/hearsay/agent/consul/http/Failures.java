package dev.hearsay.agent.consul.http;

import dev.hearsay.agent.Causes;
import dev.hearsay.agent.access.Forbidden;
import dev.hearsay.agent.service.ServicesUnavailable;
import dev.hearsay.api.NodeLeavingException;
import dev.hearsay.api.StoreOverrun;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.node.feature.NoDataYet;
import dev.hearsay.node.state.CutOffException;
import java.io.IOException;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the failures that the library documents into answers. */
final class Failures {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    static Reply reply(Throwable thrown) {
        Throwable failure = Causes.unwrap(thrown);
        if (failure instanceof Refusal refusal) {
            return refusal.reply();
        }
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        if (failure instanceof StateOverrun || failure instanceof StoreOverrun) {
            return Reply.text(429, message).withHeader("Retry-After", "1");
        }
        if (failure instanceof UnconfirmedWriteException) {
            return Reply.text(504, message);
        }
        if (failure instanceof Forbidden) {
            return Reply.text(403, "Permission denied: " + message);
        }
        if (failure instanceof ServicesUnavailable
                || failure instanceof NoDataYet
                || failure instanceof CutOffException
                || failure instanceof NodeLeavingException) {
            return Reply.text(503, message);
        }
        if (failure instanceof IllegalArgumentException) {
            return Reply.text(400, message);
        }
        if (failure instanceof NoSuchElementException) {
            return Reply.text(404, message);
        }
        if (!(failure instanceof IllegalStateException || failure instanceof IOException)) {
            LOG.error("A request to the Consul interface failed", failure);
        }
        return Reply.text(500, message);
    }
}
