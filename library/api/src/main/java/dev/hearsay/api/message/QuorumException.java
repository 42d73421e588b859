package dev.hearsay.api.message;

import dev.hearsay.api.HearsayFailure;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/** A request to several members cannot get as many replies as it needs. */
public final class QuorumException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1;

    private final int members;
    private final int needed;
    private final LinkedHashMap<String, Throwable> failures;

    /**
     * Creates the failure of a request.
     *
     * @param name of the request
     * @param members how many members were named. If they are fewer than {@code needed}, none was asked
     */
    public QuorumException(String name, int members, int needed, Map<String, Throwable> failures) {
        // The stack would show only the node's threads.
        super(describe(name, members, needed, failures), null, true, false);
        this.members = members;
        this.needed = needed;
        this.failures = new LinkedHashMap<>(failures);
    }

    private static String describe(String name, int members, int needed, Map<String, Throwable> failures) {
        StringJoiner reasons = new StringJoiner("; ").setEmptyValue("none was asked");
        failures.forEach((member, failure) -> reasons.add(member + ": " + failure.getMessage()));
        return "request '" + name + "' needs replies from " + needed + " of " + members + " members, but " + reasons;
    }

    /**
     * Returns why each member has failed, by name: what a request to it alone would fail with. The other members have
     * replied, or may still do so. Empty if too few members were named. Immutable.
     */
    public Map<String, Throwable> failures() {
        return Collections.unmodifiableMap(failures);
    }

    /** Returns whether the handler may have run at any of the members. */
    @Override
    public boolean mayHaveTakenEffect() {
        return members >= needed
                && (failures.size() < members
                        || failures.values().stream()
                                .anyMatch(failure -> HearsayFailure.of(failure)
                                        .map(HearsayFailure::mayHaveTakenEffect)
                                        .orElse(true)));
    }

    /** Returns whether enough of the failures can pass. Too few members can, because more may join. */
    @Override
    public boolean retryMayHelp() {
        long lasting = failures.values().stream()
                .filter(failure -> HearsayFailure.of(failure)
                        .filter(HearsayFailure::retryMayHelp)
                        .isEmpty())
                .count();
        return members < needed || members - lasting >= needed;
    }
}
