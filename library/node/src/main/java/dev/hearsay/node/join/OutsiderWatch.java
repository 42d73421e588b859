package dev.hearsay.node.join;

import dev.hearsay.api.Seeds;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Finds the members that one source lists and the cluster lacks. A dead member stays listed for a while too. So an outsider
 * counts if it announces itself again after it was found absent, or if it stays for longer than a dead one would. The
 * source's answer bounds them. On the loop.
 */
final class OutsiderWatch {
    /** A table drops a dead member's row within about seven minutes. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A live member announces itself at least twice in this time. */
    private static final long RENEWAL_NANOS = 3 * Seeds.IN_COMPANY.toNanos();

    private Map<String, Outsider> outsiders = new TreeMap<>();

    private static final class Outsider {
        final long since;
        long renewedAt;

        /** Empty until it counts. */
        String description = "";

        Outsider(long now) {
            since = now;
        }
    }

    void onRound(List<SeedOutcome> outcomes, Map<String, String> renewals, long now) {
        Map<String, Outsider> before = outsiders;
        outsiders = new TreeMap<>();
        for (SeedOutcome outcome : outcomes) {
            String address = outcome.key();
            String renewer = renewals.get(outcome.result().seed());
            Outsider known = before.get(address);
            boolean absent = outcome.tried() && !outcome.hasAnswered();
            boolean rival = outcome.kind() == SeedAnswer.SELF
                    && (renewer != null || (known != null && now - known.renewedAt < RENEWAL_NANOS));
            if (!absent && !rival) {
                continue;
            }
            Outsider outsider = known == null ? new Outsider(now) : known;
            outsiders.put(address, outsider);
            if (renewer != null) {
                outsider.renewedAt = now;
            }
            if (renewer != null && known != null) {
                outsider.description = "'" + renewer + "' at " + (rival ? "this member's own address " : "") + address;
            } else if (outsider.description.isEmpty() && now - outsider.since >= PATIENCE_NANOS) {
                outsider.description = address;
            }
        }
    }

    /** Forgets all, because an old answer says nothing about who is listed. */
    void reset() {
        outsiders.clear();
    }

    List<String> outsiders() {
        return outsiders.values().stream()
                .map(each -> each.description)
                .filter(each -> !each.isEmpty())
                .toList();
    }
}
