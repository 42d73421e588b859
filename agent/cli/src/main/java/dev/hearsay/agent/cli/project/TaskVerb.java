package dev.hearsay.agent.cli.project;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.tasks.Texts;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;

/** What {@code hearsay tasks} can do, with the arguments and the flags that belong to each verb. */
enum TaskVerb {
    LIST("", ""),
    SHOW("ID", ""),
    SEARCH("WORD...", ""),
    WATCH("", ""),
    DASHBOARD("", "-http-addr -no-open"),
    ADD("TITLE", "-after -priority"),
    EDIT("ID", "-title -after -priority"),
    DONE("ID RESULT", ""),
    FAIL("ID REASON", ""),
    CANCEL("ID [REASON]", ""),
    REOPEN("ID [REASON]", ""),
    TAKE_BACK("ID [REASON]", ""),
    CLAIM("[PATH...]", "-task"),
    CHECK("[PATH...]", "-other-worktrees"),
    SEND("TEXT", "-to"),
    MESSAGES("", ""),
    NOTES("", ""),
    NOTE("KEY [TEXT]", ""),
    EXPORT("", ""),
    IMPORT("FILE", ""),
    FOLDER("", ""),
    ADOPT("OLD_PATH", "");

    private final String arguments;
    private final String flags;

    /** The verbs, for the shell's completion. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(values()).map(TaskVerb::text).iterator();
        }
    }

    TaskVerb(String arguments, String flags) {
        this.arguments = arguments;
        this.flags = flags;
    }

    String text() {
        return Texts.word(this).replace('_', '-');
    }

    /** Returns the verb that the words begin with, if the others are its arguments. */
    static TaskVerb of(List<String> words) throws UsageException {
        if (words.isEmpty()) {
            return LIST;
        }
        for (TaskVerb verb : values()) {
            if (verb.text().equals(words.get(0))) {
                verb.checkCount(words.size() - 1);
                return verb;
            }
        }
        throw new UsageException("'" + words.get(0) + "' is none of " + String.join(", ", new Names()));
    }

    private void checkCount(int given) throws UsageException {
        List<String> names = arguments.isEmpty() ? List.of() : List.of(arguments.split(" ", -1));
        boolean tooMany = given > names.size() && !arguments.contains("...");
        if (tooMany
                || given < names.stream().filter(name -> !name.startsWith("[")).count()) {
            throw new UsageException(
                    text() + " takes " + (names.isEmpty() ? "no arguments" : String.join(" and ", names))
                            + (!tooMany || names.isEmpty()
                                    ? ""
                                    : this == EDIT
                                            ? "; give a new title with -title"
                                            : "; put a text of several words in quotes"));
        }
    }

    /** Refuses a flag that is given, and belongs to other verbs. */
    void checkFlag(String flag, boolean given) throws UsageException {
        if (given && !takes(flag)) {
            throw new UsageException(flag + " goes with "
                    + Arrays.stream(values())
                            .filter(verb -> verb.takes(flag))
                            .map(TaskVerb::text)
                            .collect(Collectors.joining(" and "))
                    + " only");
        }
    }

    private boolean takes(String flag) {
        return List.of(flags.split(" ", -1)).contains(flag);
    }
}
