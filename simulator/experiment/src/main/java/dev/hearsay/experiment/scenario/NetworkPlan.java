package dev.hearsay.experiment.scenario;

import dev.hearsay.sim.Latency;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.Zones;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The network of a scenario.
 *
 * @param base between any two members, unless their zones say otherwise
 * @param between what is different between two zones, or inside one, in the order of the file: later ones win
 */
public record NetworkPlan(Network base, List<Between> between, Transport transport) {
    /** How packets travel. */
    public enum Transport {
        UDP,
        TCP,
        /** TCP, with a sidecar beside each member. */
        PROXIED
    }

    private static final Pattern SPAN = Pattern.compile("(heavy\\s+)?(\\S+)\\s*\\.\\.\\s*(\\S+)");

    private static final Quantity<Latency> LATENCY = new Quantity<>(
            "must be a duration such as 1ms, a span such as 1ms..5ms, or a heavy tail such as 'heavy 150us..10ms'",
            NetworkPlan::latency);

    private static final Quantity<Network> PRESET = Quantity.oneOf(List.of("lan", "wan"), name -> name)
            .then(name -> name.equals("lan") ? Network.lan() : Network.wan());

    /**
     * What is different between two zones.
     *
     * @param one number of a zone
     * @param other number of another, or of the same
     * @param change applied to the network of the scenario
     */
    public record Between(int one, int other, UnaryOperator<Network> change) {}

    /** Returns the zones of these members with the networks between them; empty if there are none. */
    public Optional<Zones> zones(Members members) {
        if (members.zones().isEmpty()) {
            return Optional.empty();
        }
        Zones zones = Zones.sizes(
                members.zones().stream().mapToInt(Members.Zone::count).toArray());
        for (Between each : between) {
            zones = zones.between(each.one(), each.other(), each.change().apply(base));
        }
        return Optional.of(zones);
    }

    /** Reads it from its section of a scenario file. */
    static NetworkPlan read(Section section, Members members) {
        Network preset = section.value("preset", Network.lan(), PRESET);
        UnaryOperator<Network> base = change(section);
        List<Between> between = new ArrayList<>();
        for (Section each : section.sections("between")) {
            between(each, members, between);
        }
        Transport transport = section.value(
                "transport",
                Transport.UDP,
                Quantity.oneOf(List.of(Transport.values()), each -> each.name().toLowerCase(Locale.ROOT)));
        section.end();
        return new NetworkPlan(base.apply(preset), List.copyOf(between), transport);
    }

    private static void between(Section section, Members members, List<Between> between) {
        List<String> names = section.words("zones");
        List<Integer> numbers = new ArrayList<>();
        for (String name : names) {
            int number = members.zoneNumber(name);
            if (number < 0) {
                section.problem("zones", "there is no zone '" + name + "': see cluster.zones");
            } else {
                numbers.add(number);
            }
        }
        UnaryOperator<Network> change = change(section);
        if (names.isEmpty() || names.size() > 2) {
            section.problem("zones", "must be one zone or two, such as [a, b]");
        } else if (numbers.size() == names.size()) {
            between.add(new Between(numbers.get(0), numbers.get(numbers.size() - 1), change));
        }
        section.end();
    }

    /** Reads a section as a change of a network. Missing keys stay as they are. */
    static UnaryOperator<Network> change(Section section) {
        UnaryOperator<Network> all = UnaryOperator.identity();
        all = part(all, section, "latency", LATENCY, Network::withLatency);
        all = part(all, section, "loss", Quantity.SHARE_OF, Network::withLoss);
        all = part(all, section, "duplication", Quantity.SHARE_OF, Network::withDuplication);
        Duration by = section.value("reorder-by", Duration.ofMillis(20), Quantity.SOME_TIME);
        all = part(all, section, "reordering", Quantity.SHARE_OF, (n, share) -> n.withReordering(share, by));
        all = part(all, section, "corruption", Quantity.SHARE_OF, Network::withCorruption);
        all = part(
                all, section, "bandwidth", Quantity.BYTES_PER_SECOND, (n, rate) -> n.withBandwidth(Math.round(rate)));
        Quantity<Long> queue = Quantity.count(1, (int) Network.MAX_QUEUE_BYTES).then(Integer::longValue);
        all = part(all, section, "queue-bytes", queue, Network::withQueueBytes);
        if (section.has("reorder-by") && !section.has("reordering")) {
            section.problem("reorder-by", "has no meaning without 'reordering', the share of packets that it concerns");
        }
        return all;
    }

    private static <T> UnaryOperator<Network> part(
            UnaryOperator<Network> before,
            Section section,
            String key,
            Quantity<T> form,
            BiFunction<Network, T, Network> change) {
        List<T> value = section.value(key, List.of(), form.then(List::of));
        if (value.isEmpty()) {
            return before;
        }
        return network -> change.apply(before.apply(network), value.get(0));
    }

    private static Latency latency(String text) {
        Matcher span = SPAN.matcher(text);
        if (!span.matches()) {
            return Latency.fixed(Quantity.DURATION.read(text));
        }
        Duration least = Quantity.DURATION.read(span.group(2));
        Duration most = Quantity.DURATION.read(span.group(3));
        if (most.compareTo(least) < 0) {
            throw new IllegalArgumentException("ends before it begins");
        }
        if (span.group(1) == null) {
            return Latency.uniform(least, most);
        }
        if (least.isZero()) {
            throw new IllegalArgumentException("a heavy tail must begin above 0");
        }
        return Latency.heavyTailed(least, most);
    }
}
