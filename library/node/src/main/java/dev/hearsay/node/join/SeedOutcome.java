package dev.hearsay.node.join;

import dev.hearsay.api.JoinResult;
import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.List;

/**
 * The result of a join through one address of a seed.
 *
 * @param tried false if a live member has the address, or if the run has left it to other members
 */
public record SeedOutcome(JoinResult.Seed result, SeedAnswer kind, boolean tried) {
    /** Returns whether one of the outcomes is of this kind. */
    public static boolean has(List<SeedOutcome> outcomes, SeedAnswer kind) {
        return outcomes.stream().anyMatch(each -> each.kind() == kind);
    }

    /** Returns the outcome of a seed, or a source, that has no address. */
    public static SeedOutcome unresolved(String seed, String error) {
        return new SeedOutcome(new JoinResult.Seed(seed, "", false, 0, error, false), SeedAnswer.ABSENT, true);
    }

    static SeedOutcome untried(String seed, Address address, SeedAnswer kind) {
        return new SeedOutcome(
                new JoinResult.Seed(seed, address.toString(), kind == SeedAnswer.JOINED, 0, "", false), kind, false);
    }

    /** Returns the attempts among the outcomes, as the application sees them. */
    public static JoinResult toResult(List<SeedOutcome> outcomes) {
        return new JoinResult(outcomes.stream()
                .filter(SeedOutcome::tried)
                .map(SeedOutcome::result)
                .toList());
    }

    /** Returns whether a member is there that admits this one. */
    public boolean hasAnswered() {
        return kind == SeedAnswer.JOINED || kind == SeedAnswer.SELF;
    }

    /** Returns the seed with its address, for people. */
    public String label() {
        return result.address().isEmpty() || result.address().startsWith(result.seed())
                ? key()
                : result.seed() + " (" + result.address() + ")";
    }

    /** Returns the address, or the seed if it has none. */
    public String key() {
        return result.address().isEmpty() ? result.seed() : result.address();
    }

    public boolean isOnLoopback() {
        return result.address().startsWith("127.") || result.address().startsWith("[::1]");
    }

    /** Returns a copy of another kind. */
    public SeedOutcome withKind(SeedAnswer other) {
        return new SeedOutcome(result, other, tried);
    }
}
