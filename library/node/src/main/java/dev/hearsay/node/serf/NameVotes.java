package dev.hearsay.node.serf;

import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryResult;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.query.NameVote;
import dev.hearsay.core.query.Question;
import dev.hearsay.core.query.Replies;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.ConflictMessages;
import dev.hearsay.wire.WireException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles a name that two processes claim. As in Serf, the node asks all members at which address they know its name.
 * Serf quits if most answers name another address. We require more evidence ({@link NameVote}).
 *
 * <p>Only the older process sees the conflict. If it wins although some member lists the other one, it outbids that one, which
 * then holds a vote of its own. On the loop.
 */
record NameVotes(FeatureContext context, NodeLoop driver) {
    private static final Logger log = LoggerFactory.getLogger(NameVotes.class);
    private static final String CONFLICT = Replies.INTERNAL + "conflict";

    /** Starts a vote if the disputed name is this node's. */
    void onConflict(Event.NameConflict conflict, SerfLayer serf) {
        if (!conflict.member().name().equals(context.name())) {
            return;
        }
        Bytes name = Bytes.adopt(context.name().getBytes(StandardCharsets.UTF_8));
        CompletableFuture<Void> counted = context.promises().make();
        serf.ask(new Question(CONFLICT, name, List.of(), false, 0, 0), QueryListener.SILENT, counted, result -> {
            context.promises().complete(counted, null);
            driver.execute(() -> count(result));
        });
    }

    private void count(QueryResult result) {
        List<Address> said = new ArrayList<>();
        for (Bytes answer : result.answers().values()) {
            try {
                Address address = ConflictMessages.read(answer);
                if (address != null) {
                    said.add(address);
                }
            } catch (WireException e) {
                log.debug("an answer about the name '{}' cannot be read", context.name(), e);
            }
        }
        Member self = driver.snapshot().self();
        int others = driver.snapshot().live() - 1;
        Address holder = NameVote.lostTo(self.address(), said, others);
        int own = Collections.frequency(said, self.address());
        if (holder != null) {
            driver.say(new Event.NameLost(self, holder));
        } else if (2 * own > others && own < said.size()) {
            driver.turn((node, now, out) -> node.outbidNamesake(now));
        }
    }

    /** Answers a query about a name, unless the name is this node's. Returns false for any other query. */
    boolean answer(ReceivedQuery query) {
        if (!query.name().equals(CONFLICT)) {
            return false;
        }
        String name = new String(query.payload().toArray(), StandardCharsets.UTF_8);
        if (!name.equals(context.name())) {
            Bytes answer = driver.snapshot().members().stream()
                    .filter(member -> member.name().equals(name))
                    .findFirst()
                    .map(member -> ConflictMessages.answer(holder(member)))
                    .orElseGet(() -> ConflictMessages.answer(null));
            var _ = query.respond(answer.toArray());
        }
        return true;
    }

    private static ConflictMessages.Holder holder(Member member) {
        return new ConflictMessages.Holder(
                member.name(),
                member.address(),
                ApiConversion.tags(member),
                ApiConversion.serfNumber(ApiConversion.status(member)),
                member.versions());
    }
}
