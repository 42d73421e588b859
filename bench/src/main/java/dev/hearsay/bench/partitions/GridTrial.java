package dev.hearsay.bench.partitions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One system in this JVM: it grows from three members to six, two leave, and two crash. */
final class GridTrial {
    private static final long BOUND_NANOS = TimeUnit.SECONDS.toNanos(90);
    private static final long POLL_MILLIS = 10;

    private final String system;
    private final Class<? extends GridMember> type;
    private final List<GridMember> members = new ArrayList<>();
    private List<String> owners = List.of();

    GridTrial(String system, Class<? extends GridMember> type) {
        this.system = system;
        this.type = type;
    }

    void run() throws ReflectiveOperationException, InterruptedException {
        for (int number = 0; number < 6; number++) {
            long began = System.nanoTime();
            members.add(type.getConstructor(int.class).newInstance(number));
            if (number >= 3) {
                report("join", began, (double) GridMember.PARTITIONS / members.size());
            } else if (number == 2) {
                owners = awaitAgreement();
            }
        }
        for (int i = 0; i < 2; i++) {
            remove("leave", GridMember::leave);
            remove("crash", GridMember::crash);
        }
        members.forEach(GridMember::crash);
    }

    private void remove(String event, Consumer<GridMember> stop) throws InterruptedException {
        GridMember member = members.remove(1);
        int least = Collections.frequency(owners, member.name());
        long began = System.nanoTime();
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> stop.accept(member));
        report(event, began, least);
        stopped.join();
    }

    private void report(String event, long began, double least) throws InterruptedException {
        List<String> before = owners;
        owners = awaitAgreement();
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        long moved = IntStream.range(0, owners.size())
                .filter(i -> !before.get(i).equals(owners.get(i)))
                .count();
        int largest = members.stream()
                .mapToInt(member -> Collections.frequency(owners, member.name()))
                .max()
                .orElseThrow();
        System.out.printf(
                Locale.ROOT,
                "%-9s %-5s to %d members: largest/average %.2f, moved/least %.2f, all agree after %5d ms%n",
                system,
                event,
                members.size(),
                (double) largest * members.size() / owners.size(),
                moved / least,
                millis);
    }

    private List<String> awaitAgreement() throws InterruptedException {
        Set<String> names = members.stream().map(GridMember::name).collect(Collectors.toSet());
        for (long began = System.nanoTime(); System.nanoTime() - began < BOUND_NANOS; Thread.sleep(POLL_MILLIS)) {
            List<String> first = view(members.get(0));
            if (names.equals(new HashSet<>(first))
                    && members.stream()
                            .allMatch(member -> member.settled() && view(member).equals(first))) {
                return first;
            }
        }
        throw new IllegalStateException("the members of " + system + " do not agree");
    }

    private static List<String> view(GridMember member) {
        return IntStream.range(0, GridMember.PARTITIONS).mapToObj(member::owner).toList();
    }
}
