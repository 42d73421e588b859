package dev.hearsay.agent.cli.args;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A verb of a command.
 *
 * @param name the first word
 * @param words its arguments; those in brackets are optional, and a last one with dots may be repeated
 * @param doing names the action in an error line
 */
public record Verb(String name, List<String> words, String doing) {
    public static final Verb NONE = of("", "", "");

    public static Verb of(String name, String words, String doing) {
        return new Verb(name, words.isEmpty() ? List.of() : List.of(words.split(" ")), doing);
    }

    /** Returns whether the last word is a value. */
    boolean takesValue() {
        return !Collections.disjoint(words, List.of("VALUE", "ELEMENT", "MESSAGE", "TEXT"));
    }

    boolean repeats() {
        return !words.isEmpty() && words.get(words.size() - 1).contains("...");
    }

    /** Returns how many words are optional. They come last. */
    int optional() {
        return (int) words.stream().filter(word -> word.startsWith("[")).count();
    }

    /** Returns the verb that the first word names, or else the implied one. */
    public static Verb choose(String command, List<Verb> verbs, List<String> written, @Nullable String implied)
            throws UsageException {
        String first = written.isEmpty() ? "" : written.get(0);
        Verb named = find(verbs, first);
        Verb meant = named == null ? find(verbs, implied) : named;
        if (meant == null || (named == null && !meant.canBeImplied(written.size()))) {
            String what = first.isEmpty() ? "what to do must be given" : "there is no '" + command + " " + first + "'";
            throw new UsageException(
                    what + ": " + verbs.stream().map(Verb::name).collect(Collectors.joining(", ")));
        }
        return meant;
    }

    /** If there are too many words for the implied verb, the first one is more likely a wrong verb. */
    private boolean canBeImplied(int written) {
        return written == 0 ? optional() == words.size() : written <= words.size() || repeats() || name.isEmpty();
    }

    private static @Nullable Verb find(List<Verb> verbs, @Nullable String name) {
        return verbs.stream().filter(each -> each.name.equals(name)).findFirst().orElse(null);
    }

    /** Returns the written words without this verb, and refuses too few or too many. */
    public List<String> arguments(String command, List<String> written, boolean valueByFlag) throws UsageException {
        List<String> args = written.indexOf(name) == 0 ? written.subList(1, written.size()) : written;
        int most = words.size() - (valueByFlag && takesValue() ? 1 : 0);
        if (args.size() < most - optional() || (args.size() > most && !repeats())) {
            throw new UsageException("'" + (command + " " + name).strip() + "' takes "
                    + (most == 0 ? "no words" : String.join(" ", words.subList(0, most))) + ", not "
                    + args.size() + (args.size() == 1 ? " word" : " words")
                    + (args.size() > most && most > 0 ? "; quote one that has spaces" : ""));
        }
        return args;
    }

    /** Refuses a flag that is given although it belongs to other verbs. */
    public void only(String command, String flag, boolean given, String... verbs) throws UsageException {
        if (given && !List.of(verbs).contains(name)) {
            throw new UsageException(
                    flag + " belongs to '" + command + " " + String.join("' and '" + command + " ", verbs) + "'");
        }
    }
}
