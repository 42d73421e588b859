package dev.hearsay.agent.tasks;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.api.State;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Messages, and the names that can get them. All of it is shared state, so a process continues where the last one of its
 * name ended. A message to one assistant is deleted when it is read. A message to all stays, and each reader leaves a
 * receipt. Confined to the board's thread.
 */
final class Mail {
    /** How long a message waits, and how long a name gets mail after its last use. */
    private static final Duration LIFE = Duration.ofDays(7);

    private static final Duration RENEW_AFTER = Duration.ofHours(1);
    private static final int KEY_LETTERS = 14;

    /** The most names for which a message to all is kept. Those that were seen last come first. */
    private static final int MAX_RECIPIENTS = 200;

    private final ItemMap<Item> messages;
    private final ItemMap<Item> receipts;
    private final ItemMap<Item> assistants;

    /** Whoever has sent a message, which includes people, can get an answer. */
    private final ItemMap<Item> senders;

    private final Peers peers;
    private final Author author;
    private final Set<String> read = new HashSet<>();

    Mail(State state, Peers peers, Author author) {
        this.messages = ItemMap.of(state, "messages");
        this.receipts = ItemMap.of(state, "receipts");
        this.assistants = ItemMap.of(state, "assistants");
        this.senders = ItemMap.of(state, "senders");
        this.peers = peers;
        this.author = author;
    }

    /** Passes over the messages that were sent to all before this name took part. */
    void skipEarlierBroadcasts() {
        messages.all().forEach((key, message) -> {
            if (message.to().isEmpty() && !message.after().contains(author.name)) {
                read.add(key);
            }
        });
    }

    /** Keeps this member's name on the list of those that get mail while they are absent. */
    CompletableFuture<Void> register() {
        Item known = assistants.get(author.name);
        return known != null && Math.abs(author.now() - known.at()) < RENEW_AFTER.toMillis()
                ? completedFuture(null)
                : assistants.put(author.name, author.item(""), LIFE);
    }

    /** Returns the known assistants that are not among the present ones, the last seen first. */
    List<String> absent(List<String> present) {
        return assistants.all().values().stream()
                .sorted(Comparator.comparingLong(Item::at).reversed())
                .map(Item::by)
                .filter(name -> !present.contains(name))
                .limit(Math.max(0, MAX_RECIPIENTS - present.size()))
                .toList();
    }

    CompletableFuture<Board.Sent> send(String text, String to, List<String> present) {
        Texts.check("text", text, Board.MAX_TEXT_BYTES);
        List<String> recipients = to.isEmpty()
                ? Stream.concat(present.stream(), absent(present).stream())
                        .filter(name -> !name.equals(author.name))
                        .toList()
                : List.of(to);
        boolean known = to.isEmpty()
                ? !recipients.isEmpty()
                : present.contains(to)
                        || assistants.all().containsKey(to)
                        || senders.all().containsKey(to);
        if (!known) {
            throw new Refusal(
                    (to.isEmpty()
                                    ? "No other assistant is here, or was"
                                    : Refusal.quote(to) + " is not here, and was not")
                            + " in the last " + LIFE.toDays() + " days.",
                    "status lists the names. To leave word for later, use note_write.",
                    Refusal.command("list") + " shows the names. To leave word for later, use "
                            + Refusal.command("note KEY TEXT") + ".");
        }
        return post(text, to, to.isEmpty() ? recipients : List.of())
                .thenApply(shared -> new Board.Sent(
                        recipients,
                        recipients.stream()
                                .filter(name -> !present.contains(name))
                                .toList()));
    }

    CompletableFuture<Void> post(String text, String to, List<String> keptFor) {
        Item message = new Item(author.name, author.stamp(), text, keptFor, 0, to);
        return peers.replicate(CompletableFuture.allOf(
                senders.put(author.name, author.item(""), LIFE),
                messages.put(author.randomLetters(KEY_LETTERS), message, LIFE)));
    }

    /** Returns the stored messages, whoever they are for, the oldest first. */
    List<Item> all() {
        return messages.all().values().stream()
                .sorted(Comparator.comparingLong(Item::at))
                .toList();
    }

    /** Returns the keys of this member's unread messages, the oldest first. */
    List<String> unread() {
        Map<String, Item> all = messages.all();
        read.retainAll(all.keySet());
        return all.entrySet().stream()
                .filter(entry -> !read.contains(entry.getKey()) && isForUs(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingLong(entry -> entry.getValue().at()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isForUs(String key, Item message) {
        return message.to().isEmpty()
                ? !message.by().equals(author.name) && !receipts.has(receipt(key))
                : message.to().equals(author.name);
    }

    Optional<Item> find(String key) {
        return Optional.ofNullable(messages.get(key));
    }

    void markRead(String key) {
        Item message = messages.get(key);
        if (message != null && read.add(key)) {
            var _ = message.to().isEmpty() ? receipts.put(receipt(key), author.item(""), LIFE) : messages.remove(key);
        }
    }

    private String receipt(String key) {
        return key + "/" + author.name;
    }
}
