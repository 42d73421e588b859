package dev.hearsay.agent.tasks;

import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.Deque;

/** Gives each path in a project one spelling, so that two claims of one file meet. */
final class ProjectPaths {
    /** The whole project. */
    static final String ROOT = ".";

    private static final int MAX_BYTES = 400;

    private ProjectPaths() {}

    /** Returns a relative path with single slashes between its names, and none at its end. */
    static String normalize(String path) {
        Texts.check("A path", path, MAX_BYTES);
        String text = Normalizer.normalize(path.strip().replace('\\', '/'), Normalizer.Form.NFC);
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new Refusal(Refusal.quote(path) + " contains a control character. Give each path separately.");
        }
        if (text.startsWith("/") || text.startsWith("~/") || text.matches("[A-Za-z]:/.*")) {
            throw outside(path);
        }
        Deque<String> names = new ArrayDeque<>();
        for (String name : text.split("/", -1)) {
            if (name.equals("..")) {
                if (names.pollLast() == null) {
                    throw outside(path);
                }
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return names.isEmpty() ? ROOT : String.join("/", names);
    }

    /** Returns whether a normal path is the same as another, or a folder that contains it. */
    static boolean covers(String outer, String inner) {
        return outer.equals(ROOT) || (inner + "/").startsWith(outer + "/");
    }

    private static Refusal outside(String path) {
        return new Refusal(Refusal.quote(path)
                + " is outside the project. Name a path inside it, relative to its root, such as src/main.py.");
    }
}
