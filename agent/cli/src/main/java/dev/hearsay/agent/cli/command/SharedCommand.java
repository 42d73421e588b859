package dev.hearsay.agent.cli.command;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.StateClient;
import dev.hearsay.api.StateType;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A command about shared state, messages or services. Its first word is a verb, and the others are the verb's
 * arguments.
 */
public abstract class SharedCommand extends FormattedCommand {
    private final String name;
    private final List<Verb> verbs;
    private Verb verb = Verb.NONE;
    private List<String> args = List.of();

    /**
     * Makes a command.
     *
     * @param name of the command
     * @param verbs what it can do
     */
    protected SharedCommand(String name, List<Verb> verbs, PrintStream out, PrintStream err) {
        super(out, err);
        this.name = name;
        this.verbs = verbs;
    }

    /** Returns whether a flag supplies the value, so that it is not among the words. */
    protected boolean valueByFlag() {
        return false;
    }

    /** Returns the name of the chosen verb. */
    protected final String verb() {
        return verb.name();
    }

    /** Returns the verb's arguments. */
    protected final List<String> args() {
        return args;
    }

    /** Returns an argument, counted from 0; empty if it was left out. */
    protected final String arg(int at) {
        return at < args.size() ? args.get(at) : "";
    }

    /** Checks the format, and finds the verb in the words that the user wrote. Each {@link #check} begins with this. */
    protected final void choose(List<String> words) throws UsageException {
        choose(words, null);
    }

    /** The same, with the verb that is implied when the first word is none; null if one is required. */
    protected final void choose(List<String> words, @Nullable String implied) throws UsageException {
        super.check();
        verb = Verb.choose(name, verbs, words, implied);
        args = verb.arguments(name, words, valueByFlag());
    }

    /** Refuses a flag that is given with a verb it does not belong to. */
    protected final void only(String flag, boolean given, String... verbs) throws UsageException {
        verb.only(name, flag, given, verbs);
    }

    @Override
    protected final String doing() {
        return verb.doing();
    }

    /** Reports success. */
    protected final int done(String text) {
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
    protected final int gone(String text, boolean changed, String missing) {
        if (!changed && !json) {
            err.println("Warning: " + missing);
        }
        return done(text, changed);
    }

    /** Deletes the collection that the first argument names. */
    protected final int clear(StateClient state, StateType type) throws IOException, RpcException {
        String collection = type.text() + " '" + arg(0) + "'";
        return gone("Cleared " + collection, state.clear(type, arg(0)).changed(), collection + " was empty");
    }

    /** Reports that something is missing, and returns the exit code for that. */
    protected final int missing(String text) {
        err.println(text);
        return 1;
    }

    /** Parses the time to live; zero, for none, if the flag was not given. */
    protected static Duration timeToLive(String ttl) throws UsageException {
        return ttl.isEmpty() ? Duration.ZERO : FlagValues.duration("-ttl", ttl);
    }
}
