package dev.hearsay.agent.http.json;

import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.LeaseStatus;
import java.util.List;

/** Voters, leases and claims, as HTTP and the command line show them. */
public record LeasesBody(
        @Field("The voters that this agent names") List<LeaseVoter> voters,

        @Field("Why no lease can be granted at present; else empty")
        String problem,

        @Field("The held leases, as the voters report them") List<HeldName> leases,
        @Field("The claimed names that this agent knows of") List<HeldName> claims) {

    /** A voter as this agent sees it. */
    public record LeaseVoter(
            @Field("The member") String name,

            @Field("ready, starting, unreachable, disagrees or clock-skew")
            String state) {}

    /** Who holds a name. */
    public record HeldName(
            @Field("What is held") String name,
            @Field("The member that holds it") String member,
            @Field("The fencing token") long token,
            @Field("How many voters or members agreed") int agreed) {}

    /** Describes the answers of the voters, and an agent's list of claims. */
    public static LeasesBody of(LeaseStatus status, List<Holder> claims) {
        return new LeasesBody(
                status.voters().stream()
                        .map(voter -> new LeaseVoter(voter.name(), voter.state().text()))
                        .toList(),
                status.problem().orElse(""),
                held(status.leases()),
                held(claims));
    }

    private static List<HeldName> held(List<Holder> holders) {
        return holders.stream()
                .map(each -> new HeldName(each.name(), each.member(), each.token(), each.agreed()))
                .toList();
    }
}
