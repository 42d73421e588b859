package dev.hearsay.node.partition;

import dev.hearsay.node.partition.HandoffOutbox.Question;
import dev.hearsay.node.partition.HandoffOutbox.Question.Purpose;
import dev.hearsay.node.partition.Inventory.Item;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The inventories that await an answer: at most one for each member and purpose. */
final class Questions {
    /** A guess: a large pool is asked in few waves, without opening all links at once. */
    static final int MAX_IN_FLIGHT = 32;

    private record Key(Purpose purpose, String member) {}

    private final Map<Key, Question> open = new LinkedHashMap<>();
    private final Deque<Question> waiting = new ArrayDeque<>();
    private long last;

    void add(Purpose purpose, String member, List<Item> items) {
        Question question = new Question(++last, purpose, member, items);
        if (open.putIfAbsent(new Key(purpose, member), question) != null) {
            return;
        }
        if (purpose == Purpose.OFFER) {
            waiting.addFirst(question);
        } else {
            waiting.addLast(question);
        }
    }

    /** Sends as many as the limit allows. */
    void begin(Consumer<Question> send) {
        while (!waiting.isEmpty() && open.size() - waiting.size() < MAX_IN_FLIGHT) {
            send.accept(waiting.remove());
        }
    }

    /** Returns false if the question was cancelled. */
    boolean end(Question question) {
        return open.remove(new Key(question.purpose(), question.member()), question);
    }

    void cancel(Purpose purpose) {
        open.keySet().removeIf(key -> key.purpose == purpose);
        waiting.removeIf(question -> question.purpose() == purpose);
    }

    void cancel() {
        open.clear();
        waiting.clear();
    }
}
