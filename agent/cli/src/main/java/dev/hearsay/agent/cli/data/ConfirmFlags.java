package dev.hearsay.agent.cli.data;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.remote.Confirm;
import org.jspecify.annotations.Nullable;

/** Describes and reads {@code -confirm} and {@code -confirm-timeout}, which all commands that write shared state have. */
final class ConfirmFlags {
    static final String MEMBERS_HELP =
            "Waits until N other members, or all live ones, have the write. 1,all asks for both, and 0 for none. Default: one, if there is another member.";
    static final String TIMEOUT_HELP = "With -confirm: fails after this time, at most 1m. Default: 30s.";

    private ConfirmFlags() {}

    /** Both arguments are null if the flag was not given. */
    static Confirm read(@Nullable String members, @Nullable String timeout) throws UsageException {
        Confirm confirm;
        try {
            confirm = members == null ? Confirm.AUTO : Confirm.parse(members);
        } catch (IllegalArgumentException e) {
            throw UsageException.invalid("-confirm", String.valueOf(members), String.valueOf(e.getMessage()));
        }
        try {
            return timeout == null ? confirm : confirm.within(FlagValues.duration("-confirm-timeout", timeout));
        } catch (IllegalArgumentException e) {
            throw UsageException.invalid("-confirm-timeout", String.valueOf(timeout), String.valueOf(e.getMessage()));
        }
    }
}
