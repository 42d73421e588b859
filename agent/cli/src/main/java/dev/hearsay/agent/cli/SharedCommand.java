package dev.hearsay.agent.cli;

import dev.hearsay.agent.lean.GoJson;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A command about shared state, messages or services. Its first word is a verb, and the others are the verb's
 * arguments.
 */
abstract class SharedCommand extends FormattedCommand {
    /**
     * A verb of the command.
     *
     * @param name the first word
     * @param words its arguments; those in brackets are optional, and a last one with dots may be repeated
     * @param doing names the action in an error line
     */
    record Verb(String name, List<String> words, String doing) {
        static Verb of(String name, String words, String doing) {
            return new Verb(name, words.isEmpty() ? List.of() : List.of(words.split(" ")), doing);
        }

        /** Returns whether the last word is a value. */
        boolean takesValue() {
            return words.contains("VALUE") || words.contains("ELEMENT") || words.contains("MESSAGE");
        }

        boolean repeats() {
            return !words.isEmpty() && words.get(words.size() - 1).contains("...");
        }

        /** Returns how many words are optional. They come last. */
        int optional() {
            return (int) words.stream().filter(word -> word.startsWith("[")).count();
        }
    }

    private final String name;
    private final List<Verb> verbs;
    private Verb verb = Verb.of("", "", "");
    private List<String> args = List.of();

    /**
     * Makes a command.
     *
     * @param name of the command
     * @param verbs what it can do
     */
    SharedCommand(String name, List<Verb> verbs, PrintStream out, PrintStream err) {
        super(out, err);
        this.name = name;
        this.verbs = verbs;
    }

    /** Returns the words that the user wrote. */
    abstract List<String> words();

    /** Returns the verb that is implied when the first word is none; null if one is required. */
    @Nullable String implied() {
        return null;
    }

    /** Returns whether a flag supplies the value, so that it is not among the words. */
    boolean valueByFlag() {
        return false;
    }

    /** Checks the flags and the verb's arguments, before connecting to the agent. */
    void read() throws UsageException {}

    /** Returns the name of the chosen verb. */
    final String verb() {
        return verb.name();
    }

    /** Returns the verb's arguments. */
    final List<String> args() {
        return args;
    }

    /** Returns an argument, counted from 0; empty if it was left out. */
    final String arg(int at) {
        return at < args.size() ? args.get(at) : "";
    }

    @Override
    final void check() throws UsageException {
        super.check();
        List<String> words = words();
        String first = words.isEmpty() ? "" : words.get(0);
        Verb written = find(first);
        Verb meant = written == null ? find(implied()) : written;
        if (meant == null
                || (words.isEmpty() && meant.optional() < meant.words().size())) {
            String all = verbs.stream().map(Verb::name).collect(Collectors.joining(", "));
            throw new UsageException(
                    first.isEmpty()
                            ? "what to do must be given: " + all
                            : "there is no '" + name + " " + first + "': " + all);
        }
        verb = meant;
        args = written == null ? words : words.subList(1, words.size());
        refuseOtherCount(meant);
        read();
    }

    private void refuseOtherCount(Verb meant) throws UsageException {
        int most = meant.words().size() - (valueByFlag() && meant.takesValue() ? 1 : 0);
        if (args.size() < most - meant.optional() || (args.size() > most && !meant.repeats())) {
            throw new UsageException("'" + (name + " " + meant.name()).strip() + "' takes "
                    + (most == 0 ? "no words" : String.join(" ", meant.words().subList(0, most))) + ", not "
                    + args.size() + (args.size() == 1 ? " word" : " words")
                    + (args.size() > most && most > 0 ? "; quote one that has spaces" : ""));
        }
    }

    private @Nullable Verb find(@Nullable String name) {
        return verbs.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Parses the time to live; zero, for none, if the flag was not given. */
    static Duration timeToLive(String ttl) throws UsageException {
        return ttl.isEmpty() ? Duration.ZERO : FlagValues.duration("-ttl", ttl);
    }

    /** Refuses a flag that is given with a verb it does not belong to. */
    final void only(String flag, boolean given, String... verbs) throws UsageException {
        if (given && !List.of(verbs).contains(verb())) {
            throw new UsageException(
                    flag + " belongs to '" + name + " " + String.join("' and '" + name + " ", verbs) + "'");
        }
    }

    @Override
    final String doing() {
        return verb.doing();
    }

    /** Reports success. */
    final int done(String text) {
        return done(text, true);
    }

    /** Reports success. If there was nothing to do, that is no error, because the state is as the user wants it. */
    final int done(String text, boolean changed) {
        if (json) {
            out.println(GoJson.show(Map.of("changed", changed)));
        } else if (changed) {
            out.println(text);
        }
        return 0;
    }

    /** Reports a removal, with a warning if there was nothing to remove. */
    final int gone(String text, boolean changed, String missing) {
        if (!changed && !json) {
            err.println("Warning: " + missing);
        }
        return done(text, changed);
    }

    /** Reports that something is missing, and returns the exit code for that. */
    final int missing(String text) {
        err.println(text);
        return 1;
    }
}
