package dev.hearsay.api.internal;

import java.time.Duration;
import java.util.List;

/** What older members have said about those that failed before this member joined. Thread-safe. */
public interface UnlistedMembers {
    /** Returns their sorted names, until they are forgotten or known to have ended. */
    List<String> names();

    /** Returns how long ago the member was suspected or declared failed; zero if no older member has named it. */
    Duration silenceOf(String member);
}
