package dev.hearsay.core.query;

import dev.hearsay.core.Address;
import dev.hearsay.core.AnswerBudget;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.dissemination.Dissemination;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Sampling;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answering side of queries. It repeats the queries that it hears, answers those that match this node, and relays
 * the answers of others.
 *
 * <p>A forged query must not make the cluster flood a victim. So unless a query is authenticated, answers go only to
 * the addresses of members.
 */
public final class Replies {
    /** The prefix of Serf's own queries. */
    public static final String INTERNAL = "_serf_";

    /** The query that checks who can be reached. An ack is its only answer. */
    public static final String PING = INTERNAL + "ping";

    /** Most queries that wait for this node's answer; the one that has waited longest makes room. */
    public static final int MAX_WAITING = 1024;

    /** Most relays for one answer, whatever the asker wants. One packet could otherwise make each member send 255. */
    public static final int MAX_RELAYS = 8;

    /** Members of older protocols know no relays. */
    private static final int RELAY_SINCE_PROTOCOL = 5;

    private final NodeContext node;
    private final MemberTable table;
    private final Membership membership;
    private final NodeDelegate delegate;
    private final QueryBuffer heard;
    private final Queries own;
    private final AnswerBudget budget;
    private final Dissemination dissemination;

    private final Map<QueryKey, Waiting> waiting = new LinkedHashMap<>();

    private record Waiting(Message.Query query, long deadline) {}

    /**
     * Makes the answering side.
     *
     * @param own where answers to this node's own queries go
     * @param budget of what is sent in answer to the packet at hand
     */
    public Replies(
            NodeContext node,
            Membership membership,
            NodeDelegate delegate,
            QueryBuffer heard,
            Queries own,
            AnswerBudget budget,
            Dissemination dissemination) {
        this.node = node;
        this.table = node.table();
        this.membership = membership;
        this.delegate = delegate;
        this.heard = heard;
        this.own = own;
        this.budget = budget;
        this.dissemination = dissemination;
    }

    /** Handles a query from any member, including this node. New queries are repeated whether they match or not. */
    public void onQuery(Message.Query query, long now, Outbox out) {
        if (!heard.isNew(query)) {
            return;
        }
        if (query.repeat()) {
            dissemination.spreadUpper(query);
        }
        if (!delegate.matches(query.filters(), membership.self())) {
            return;
        }
        // An authenticated asker is trusted, even if another process holds its name by now.
        if (!budget.authenticated() && memberAt(query.source(), query.asker()) == null) {
            node.counters().count(Counter.QUERIES_REFUSED);
            return;
        }
        if (query.ack()) {
            send(query, answer(query, true, Bytes.EMPTY), out);
        }
        if (!query.name().equals(PING)) {
            makeRoom(now);
            waiting.put(QueryKey.of(query), new Waiting(query, now + query.timeoutNanos()));
            out.emit(new Event.QueryAsked(
                    query.time(), query.id(), query.name(), query.payload(), query.source(), query.timeoutNanos()));
        }
    }

    private void makeRoom(long now) {
        if (waiting.size() < MAX_WAITING) {
            return;
        }
        waiting.values().removeIf(each -> now > each.deadline);
        Iterator<QueryKey> oldest = waiting.keySet().iterator();
        if (waiting.size() >= MAX_WAITING) {
            oldest.next();
            oldest.remove();
            node.counters().count(Counter.QUERIES_REFUSED);
        }
    }

    /**
     * Sends this node's answer to a query.
     *
     * @throws IllegalArgumentException above a limit, in Serf's words
     * @throws IllegalStateException if there was an answer before, or it is too late, in Serf's words
     */
    public void answer(long time, int id, Bytes payload, long now, Outbox out) {
        Waiting asked = waiting.get(new QueryKey(time, id));
        if (asked == null) {
            throw new IllegalStateException("response already sent");
        }
        Message.QueryAnswer answer = answer(asked.query, false, payload);
        int most = Math.min(node.longestPart(), delegate.serfConfig().answerBytes());
        if (node.sizes().of(answer) - 1 > most) {
            throw new IllegalArgumentException("response exceeds limit of " + most + " bytes");
        }
        waiting.remove(new QueryKey(time, id));
        if (now > asked.deadline) {
            throw new IllegalStateException("response is past the deadline");
        }
        send(asked.query, answer, out);
    }

    private Message.QueryAnswer answer(Message.Query query, boolean ack, Bytes payload) {
        return new Message.QueryAnswer(
                query.time(), query.id(), membership.self().name(), ack, payload);
    }

    private void send(Message.Query query, Message.QueryAnswer answer, Outbox out) {
        if (query.asker().equals(membership.self().address())) {
            own.onAnswer(answer, out);
            return;
        }
        out.send(query.asker(), answer);
        Message.Relay relay = new Message.Relay(query.asker(), query.source(), answer);
        if (query.relayFactor() == 0
                || table.live() <= query.relayFactor()
                || node.sizes().of(relay) - 1 > node.longestPart()) {
            return;
        }
        List<Member> relays = Sampling.pickLive(table, query.relayFactor(), node.random(), this::canRelay);
        for (Member each : relays) {
            if (!each.address().equals(query.asker())) {
                out.send(each.address(), relay);
            }
        }
    }

    private boolean canRelay(Member member) {
        return member.state() == MemberState.ALIVE
                && !node.isSelf(member)
                && member.versions().protocolMax() >= RELAY_SINCE_PROTOCOL;
    }

    /**
     * Relays an answer, but only to a member. Unless the packet is authenticated, the answer may not be longer than it:
     * compression could otherwise amplify it tenfold.
     */
    public void onRelay(Message.Relay relay, Outbox out) {
        Member to = memberAt(relay.name(), relay.to());
        int bytes = node.sizes().packet(relay.message());
        if (to == null || !(relay.message() instanceof Message.QueryAnswer) || bytes > budget.left()) {
            node.counters().count(Counter.QUERY_RELAYS_REFUSED);
            return;
        }
        budget.spend(bytes);
        node.counters().count(Counter.QUERY_ANSWERS_RELAYED);
        if (node.isSelf(to)) {
            own.onAnswer((Message.QueryAnswer) relay.message(), out);
        } else {
            out.send(to.address(), relay.message());
        }
    }

    /** Returns the member at that address: the one with that name, which is faster to find, or else any live one. */
    private @Nullable Member memberAt(String name, Address address) {
        Member named = table.find(name);
        if (named != null && named.address().equals(address)) {
            return named;
        }
        Member there = table.find(address);
        return there != null && there.state().live() ? there : null;
    }
}
