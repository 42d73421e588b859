package dev.hearsay.agent.tasks;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The patterns that can be claimed: {@code *} and {@code ?} within a name, {@code **} for any folders, and {@code {a,b}}.
 * Braces are expanded. Wildcards stay, so that they also cover files that do not exist yet. A library can match a pattern
 * against a path, but two claims need the intersection of two patterns.
 */
record Globs(Workspace workspace) {
    static final int MAX_PATHS = 100;

    private static final String ANY_FOLDERS = "**";
    private static final Pattern BRACES = Pattern.compile("\\{([^{},]*,[^{}]*)}");
    private static final Pattern EXTENSION = Pattern.compile("[^/]\\.[^/.]+$");

    /** How web frameworks name routes, as in {@code app/[id]}. A range such as {@code [a-z]} is none. */
    private static final Pattern ROUTE = Pattern.compile("(?<![^-)])\\[(?!(\\w-\\w)+])\\[?(\\.{3})?[\\w=-]+]]?");

    /** Character classes, lists, negation, extended globs and regular expressions. */
    private static final Pattern UNSUPPORTED =
            Pattern.compile("[\\[\\]{},|]|^[!^]|[@+!?*]\\(|\\.\\+|\\$$|.\\*\\*|\\*\\*.");

    /** Expands braces, and refuses the patterns that would protect nothing. */
    List<String> expand(List<String> given) {
        List<String> all = new ArrayList<>();
        for (String path : given) {
            Texts.check("A path", path, Board.MAX_TEXT_BYTES);
            expand(path.strip().replace('\\', '/'), all);
        }
        return all;
    }

    private void expand(String path, List<String> into) {
        Matcher braces = BRACES.matcher(path);
        if (braces.find() && !exists(path)) {
            for (String choice : braces.group(1).split(",", -1)) {
                expand(path.substring(0, braces.start()) + choice.strip() + path.substring(braces.end()), into);
            }
            return;
        }
        int end = -1;
        for (String name : path.split("/", -1)) {
            end += 1 + name.length();
            if (UNSUPPORTED.matcher(ROUTE.matcher(name).replaceAll("x")).find() && !exists(path.substring(0, end))) {
                throw new Refusal(
                        Refusal.quote(path)
                                + " is neither an existing path nor a supported pattern. Give each path separately, and use only *, ?, **/ and {a,b}. For an unusual character in a name, write ?.");
            }
        }
        if (into.size() == MAX_PATHS) {
            throw new Refusal("These are more paths than the limit of " + MAX_PATHS + ". Name their folders.");
        }
        into.add(path);
    }

    private boolean exists(String path) {
        Workspace.Found found = workspace.find(path);
        return found == Workspace.Found.FILE || found == Workspace.Found.FOLDER;
    }

    /** Returns the spelling under which an expanded path is claimed. All that is below a folder is that folder. */
    String normalize(String path) {
        String normal = ProjectPaths.normalize(workspace.relative(path)).replaceFirst("(^|/)\\*\\*(/\\*)?$", "");
        return normal.isEmpty() ? ProjectPaths.ROOT : normal;
    }

    /** Returns whether a path, or the folder in which a pattern begins, is known not to exist. */
    boolean isMissing(String path) {
        return workspace.find(path.replaceFirst("[^/]*[*?].*", ".")) == Workspace.Found.NOTHING;
    }

    static boolean isPattern(String path) {
        return path.contains("*") || path.contains("?");
    }

    /** Returns whether a file could belong to both normal paths. */
    boolean overlap(String one, String other) {
        if (ProjectPaths.covers(one, other) || ProjectPaths.covers(other, one)) {
            return true;
        }
        return (isPattern(one) || isPattern(other))
                && intersect(names(one), names(other), ANY_FOLDERS, Globs::namesIntersect);
    }

    /** A path covers all below it, unless it is a file. One that does not exist counts as a file if it has an extension. */
    private List<String> names(String path) {
        Workspace.Found found = workspace.find(path);
        boolean file = found == Workspace.Found.FILE
                || (found != Workspace.Found.FOLDER && EXTENSION.matcher(path).find());
        return List.of((file ? path : path + "/" + ANY_FOLDERS).split("/", -1));
    }

    private static boolean namesIntersect(String one, String other) {
        return intersect(letters(one), letters(other), "*", (a, b) -> a.equals(b) || a.equals("?") || b.equals("?"));
    }

    private static List<String> letters(String name) {
        return name.codePoints().mapToObj(Character::toString).toList();
    }

    /** Walks both patterns at once. A star may end, or take up the other pattern's next element. */
    private static boolean intersect(List<String> a, List<String> b, String star, BiPredicate<String, String> match) {
        boolean[][] reached = new boolean[a.size() + 2][b.size() + 2];
        reached[0][0] = true;
        for (int i = 0; i <= a.size(); i++) {
            for (int j = 0; j <= b.size(); j++) {
                if (!reached[i][j]) {
                    continue;
                }
                if ((i < a.size() && a.get(i).equals(star))
                        || (j < b.size() && b.get(j).equals(star))) {
                    reached[i + 1][j] = true;
                    reached[i][j + 1] = true;
                } else if (i < a.size() && j < b.size() && match.test(a.get(i), b.get(j))) {
                    reached[i + 1][j + 1] = true;
                }
            }
        }
        return reached[a.size()][b.size()];
    }
}
