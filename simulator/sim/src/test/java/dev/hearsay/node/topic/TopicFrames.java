package dev.hearsay.node.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.stream.IntStream;

/** Puts the frames of topics into words, for transcripts. */
public final class TopicFrames {
    private TopicFrames() {}

    /** Returns, for example, {@code GOSSIP n0#2 "b"} for the second message of the publisher n0. */
    public static String describe(byte[] bytes, byte[] body) {
        TopicHead head = TopicHead.decode(bytes);
        return head.type() + " " + head.stream().publisher()
                + switch (head.type()) {
                    case IHAVE ->
                        head.first() == head.next()
                                ? ", nothing"
                                : "#" + head.first() + (head.next() - 1 > head.first() ? "-" + (head.next() - 1) : "");
                    case GRAFT -> head.sequence() == 0 ? " from the history on" : " from #" + head.sequence();
                    case PRUNE -> "";
                    case PUSHING -> " from #" + head.sequence();
                    case GOSSIP -> "#" + head.sequence() + " \"" + new String(body, UTF_8) + "\"";
                    case BATCH -> "#" + head.sequence() + texts(Batch.decode(body));
                };
    }

    private static String texts(Batch batch) {
        return IntStream.range(0, batch.count())
                .mapToObj(i -> " \"" + new String(batch.payload(i), UTF_8) + "\"")
                .collect(joining());
    }
}
