package dev.hearsay.agent.tasks;

import java.util.List;

/**
 * A note.
 *
 * @param versions the current one, then those whose authors wrote without having read each other. None if it was deleted
 */
public record Note(String key, List<Item> versions) {
    /** Returns the version that was written last. */
    public Item current() {
        return versions.get(0);
    }

    /** Returns the versions that nobody has merged into the current one. */
    public List<Item> others() {
        return versions.stream().skip(1).toList();
    }

    /** Returns what identifies a version. It is part of the stored format. */
    public static String id(Item version) {
        return Texts.hash(version.by() + " " + version.at() + " " + version.text());
    }
}
