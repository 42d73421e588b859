package dev.hearsay.experiment.survivable;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link Ledger} that holds a topic to its contract, under any fault.
 *
 * <ol>
 *   <li>A publish succeeds only if another subscriber has the message, or none is alive.
 *   <li>Each subscriber gets each message once and in its publisher's order, or a gap.
 *   <li>A message vanishes without a gap only if its publisher crashes or reports a loss.
 * </ol>
 */
final class TopicLedger {
    private record Session(String publisher, long number) {}

    /** The sequences that have come as messages or gaps. */
    private record Span(long first, long last) {
        boolean covers(Message message) {
            return first <= message.sequence && message.sequence <= last;
        }
    }

    private record Message(int id, Account publisher, long sequence) {}

    /** One of the candidates must have had the message when the publish succeeded. */
    private record Confirmation(Message message, List<Account> candidates) {}

    private final BiConsumer<Integer, String> fail;
    private final List<Account> accounts = new ArrayList<>();
    private final Map<Integer, Message> messages = new HashMap<>();
    private final List<Confirmation> confirmations = new ArrayList<>();

    /** {@code fail} gets a machine and a description. */
    TopicLedger(BiConsumer<Integer, String> fail) {
        this.fail = fail;
    }

    Account open(int machine, String name) {
        Account account = new Account(machine, name);
        accounts.add(account);
        return account;
    }

    void onKilled(int machine) {
        accounts.stream()
                .filter(account -> account.machine == machine)
                .reduce((earlier, later) -> later)
                .ifPresent(account -> account.killed = true);
    }

    /** Judges the successful publishes, once listeners have had time for their backlog. */
    void verifyConfirmations() {
        for (Confirmation each : confirmations) {
            int id = each.message.id;
            if (each.candidates.stream().noneMatch(other -> other.killed || other.arrived.contains(id))) {
                fail.accept(
                        each.message.publisher.machine,
                        "a publish has succeeded although no live subscriber had message " + id);
            }
        }
    }

    /** What one process has published and heard. */
    final class Account {
        private final int machine;
        private final String name;

        /** The messages whose publish has succeeded or timed out. */
        private final List<Message> owed = new ArrayList<>();

        private final Set<Integer> received = new HashSet<>();

        /** Also has the messages on which the codec has thrown. */
        private final Set<Integer> arrived = new HashSet<>();

        private final Map<Session, Span> spans =
                new TreeMap<>(Comparator.comparing(Session::publisher).thenComparingLong(Session::number));

        /** Known once any listener has got a message of this process. */
        private @Nullable Session session;

        private long published;
        private boolean killed;
        private boolean reportedLoss;

        private Account(int machine, String name) {
            this.machine = machine;
            this.name = name;
        }

        Set<Integer> arrived() {
            return arrived;
        }

        void onUnreadable(int id) {
            arrived.add(id);
        }

        /** Returns whether the codec has thrown on each message of the gap. */
        boolean isUnreadable(Gap gap) {
            return Math.max(1, gap.count())
                    <= arrived.stream()
                            .filter(id -> !received.contains(id))
                            .map(messages::get)
                            .filter(message -> message.publisher.name.equals(gap.publisher())
                                    && new Span(gap.first(), gap.last()).covers(message))
                            .count();
        }

        void onPublish(int id) {
            messages.put(id, new Message(id, this, ++published));
        }

        void onAccepted(int id) {
            owed.add(requireNonNull(messages.get(id)));
        }

        void onConfirmed(int id, List<Account> candidates) {
            confirmations.add(new Confirmation(requireNonNull(messages.get(id)), candidates));
        }

        void onLossReported() {
            reportedLoss = true;
        }

        void onMessage(TopicMessage<Long> heard) {
            Message message = requireNonNull(messages.get(heard.payload().intValue()));
            if (!received.add(message.id) || heard.sequence() != message.sequence) {
                fail.accept(machine, "message " + message.id + " arrives twice or out of order");
            }
            arrived.add(message.id);
            Session source = new Session(heard.publisher(), heard.session());
            message.publisher.session = source;
            advance(source, heard.sequence(), heard.sequence());
        }

        void onGap(Gap gap) {
            advance(new Session(gap.publisher(), gap.session()), gap.first(), gap.last());
        }

        private void advance(Session source, long first, long last) {
            Span before = spans.getOrDefault(source, new Span(first, first - 1));
            if (first != before.last + 1) {
                fail.accept(machine, "sequence " + first + " of " + source.publisher + " follows " + before.last);
            }
            spans.put(source, new Span(before.first, last));
        }

        /** Demands each message after the one with that number, or a gap in its place. */
        void verifyNoSilentLoss(int since) {
            // A session that is known only from gaps stands for one process of that name.
            List<Session> unclaimed = new ArrayList<>(spans.keySet());
            accounts.forEach(account -> unclaimed.remove(account.session));
            for (Account publisher : accounts) {
                List<Message> missing = publisher.owed.stream()
                        .filter(message -> message.id > since && !received.contains(message.id))
                        .toList();
                if (!missing.isEmpty() && !publisher.killed && !publisher.reportedLoss) {
                    List<Session> possible = publisher.session == null ? unclaimed : List.of(publisher.session);
                    possible.stream()
                            .filter(source -> source.publisher.equals(publisher.name) && covers(source, missing))
                            .findFirst()
                            .ifPresentOrElse(
                                    unclaimed::remove,
                                    () -> fail.accept(
                                            machine,
                                            "a message of n" + publisher.machine + " is lost without a gap, among "
                                                    + missing.stream()
                                                            .map(Message::id)
                                                            .toList()));
                }
            }
        }

        private boolean covers(Session source, List<Message> missing) {
            Span span = spans.get(source);
            return span != null && missing.stream().allMatch(span::covers);
        }
    }
}
