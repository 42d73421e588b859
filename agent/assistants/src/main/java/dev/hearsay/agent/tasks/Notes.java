package dev.hearsay.agent.tasks;

import dev.hearsay.api.State;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The notes. A write replaces only the versions that its author has read or written; the others stay beside it. A shared
 * register would not do: it replaces all that the member has received, whether or not the assistant has read it.
 *
 * <p>Each version has a key of its own. A second map has the current version, and 0.9.0 hides a note that this map lacks.
 * A deletion also leaves an empty version. That tells it from a stored deletion of 0.3, which hides all versions.
 *
 * <p>Confined to the board's thread.
 */
final class Notes {
    private static final Pattern KEY = Pattern.compile("[\\p{L}\\p{M}\\p{N}_./:-]{1,60}");
    private static final int MAX_VERSIONS = 10;

    private final ItemMap<Item> current;
    private final ItemMap<Item> versions;
    private final Peers peers;
    private final Author author;

    /** The ids of the versions that the last {@link #read} of each note has shown. */
    private final Map<String, List<String>> shown = new HashMap<>();

    Notes(State state, Peers peers, Author author) {
        this.current = ItemMap.of(state, "notes");
        this.versions = ItemMap.of(state, "note-versions");
        this.peers = peers;
        this.author = author;
    }

    static String key(String text) {
        if (!KEY.matcher(text.strip()).matches()) {
            throw new Refusal(Refusal.quote(text)
                    + " cannot be a key. Use 1 to 60 letters, digits and _ . / : - such as design/api.");
        }
        return text.strip().toLowerCase(Locale.ROOT);
    }

    List<Note> all() {
        Set<String> keys = new TreeSet<>(current.keys(""));
        versions.keys("").forEach(key -> keys.add(key.split(" ", 2)[0]));
        return keys.stream()
                .map(this::find)
                .filter(note -> !note.versions().isEmpty())
                .toList();
    }

    Note find(String key) {
        Item latest = current.get(key);
        List<Item> stored = versions.items(key + " ");
        if (latest == null && stored.stream().noneMatch(Notes::isDeletion)) {
            return new Note(key, List.of());
        }
        return new Note(
                key,
                Stream.concat(
                                Stream.ofNullable(latest),
                                stored.stream()
                                        .sorted(Comparator.comparingLong(Item::at)
                                                .reversed()))
                        .filter(version -> !isDeletion(version))
                        .distinct()
                        .toList());
    }

    private static boolean isDeletion(Item version) {
        return version.text().isEmpty();
    }

    Note read(String key) {
        Note note = find(key);
        if (note.versions().isEmpty()) {
            throw new Refusal(
                    "There is no note " + Refusal.quote(key) + ".",
                    "Call note_read without key for a list.",
                    Refusal.command("notes") + " lists them.");
        }
        shown.put(key, note.versions().stream().map(Note::id).toList());
        return note;
    }

    /** Writes in place of what this member has read or written. Deleting a note that it never read deletes all versions. */
    CompletableFuture<Note> write(String key, String text) {
        List<String> read = shown.get(key);
        return write(
                key,
                text,
                version -> version.by().equals(author.name)
                        || (read == null ? text.isEmpty() : read.contains(Note.id(version))));
    }

    CompletableFuture<Note> write(String key, String text, Predicate<Item> replaces) {
        if (!text.isEmpty()) {
            Texts.check("text", text, Board.MAX_NOTE_BYTES);
        }
        List<Item> kept =
                find(key).versions().stream().filter(replaces.negate()).toList();
        if (kept.size() >= (text.isEmpty() ? 1 : MAX_VERSIONS)) {
            throw new Refusal(
                    "Others have written to " + Refusal.quote(key) + " what you have not read, so nothing was changed.",
                    "Call note_read, then write again.",
                    "");
        }
        List<Item> replaced = versions.items(key + " ").stream()
                .filter(replaces.or(Notes::isDeletion))
                .toList();
        Note note = new Note(
                key, Stream.concat(Stream.of(author.item(text)), kept.stream()).toList());
        if (text.isEmpty()) {
            shown.remove(key);
        }
        return peers.replicate(store(note)
                        .thenCompose(stored ->
                                Peers.all(replaced.stream().map(old -> versions.remove(versionKey(key, old))))))
                .thenApply(shared -> find(key));
    }

    CompletableFuture<Void> store(Note note) {
        String key = note.key();
        return CompletableFuture.allOf(
                Peers.all(note.versions().stream()
                        .filter(one -> !versions.has(versionKey(key, one)))
                        .map(one -> versions.put(versionKey(key, one), one, Duration.ZERO))),
                isDeletion(note.current()) ? current.remove(key) : current.put(key, note.current(), Duration.ZERO));
    }

    private static String versionKey(String key, Item version) {
        return key + " " + Note.id(version);
    }
}
