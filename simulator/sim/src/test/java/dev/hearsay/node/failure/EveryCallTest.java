package dev.hearsay.node.failure;

import static dev.hearsay.node.failure.Scene.NAME;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.MemberlistCluster;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.State;
import dev.hearsay.api.StateBackup;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.wire.GossipKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds every public method of the API that returns a future, and makes it fail in the one way that they all share. */
class EveryCallTest implements OneSeed {
    /** Applications implement the first. Only the socket driver has the second. */
    private static final Set<Class<?>> ELSEWHERE = Set.of(RequestInterceptor.class, MemberlistCluster.class);

    /** These futures await an end, so a closed member completes them. */
    private static final Set<String> AWAIT_AN_END = Set.of("closed", "ended");

    private final Scene scene = new Scene(seed(), builder -> builder);
    private final List<Object> samples = new ArrayList<>();
    private Path backup;

    @BeforeEach
    void gather(@TempDir Path folder) throws IOException {
        Cluster caller = scene.caller;
        State state = caller.state();
        backup = folder.resolve("backup");
        scene.clusters.await(state.map(NAME, Codec.TEXT).put("restored", ""), ofSeconds(1));
        state.backup().exportTo(backup);
        scene.clusters.await(state.map(NAME, Codec.TEXT).remove("restored"), ofSeconds(1));
        scene.clusters.run(ofSeconds(5));
        Check check = Check.ttl(ofMinutes(9));
        Service service = Service.of(NAME, 80);
        samples.addAll(List.of(caller, caller.conditions(), caller.gracefulLeave(), caller.keys(), caller.lifecycle()));
        samples.addAll(List.of(caller.pool(), caller.cooldowns(), caller.leases(), caller.services(), state));
        samples.addAll(List.of(state.map(NAME, Codec.TEXT), state.set(NAME, Codec.TEXT), state.counter(NAME)));
        samples.addAll(List.of(state.register(NAME, Codec.TEXT), state.memberValue(NAME, Codec.TEXT), state.backup()));
        samples.addAll(List.of(scene.partitions, scene.entities, scene.asked.get(0), caller.topic(NAME, Codec.TEXT)));
        samples.addAll(List.of(
                caller.leases().withTerm(Leases.TERM), caller.partitions().lifecycle()));
        samples.addAll(
                List.of(NAME, new String[] {NAME}, new byte[1], List.of(NAME), Map.of(NAME, NAME), ofMinutes(9)));
        samples.addAll(List.of(Codec.TEXT, Scene.TYPE, QueryRequest.named(NAME), QueryListener.SILENT, backup));
        samples.addAll(
                List.of(check, new Check[0], service, new Registration(service, List.of()), HealthStatus.PASSING));
        samples.addAll(List.of(GracefulLeave.WhenLate.WAIT, StateBackup.Existing.OVERWRITE));
        samples.addAll(List.of(GossipKey.parse("MDEyMzQ1Njc4OWFiY2RlZg=="), (Function<?, ?>) values -> NAME));
    }

    @Test
    void closedMemberRefusesEveryCallWithoutEffect() throws Exception {
        scene.caller.close();
        scene.clusters.await(scene.caller.closed(), ofMinutes(1));

        Map<String, CompletableFuture<?>> calls = callAll(Set.of());
        scene.clusters.run(ofSeconds(30));

        assertTrue(calls.size() > 90, calls.keySet().toString());
        assertEquals(Map.of(), otherThan(calls, "no effect, no retry"));
        assertEquals(List.of(), scene.effects());
    }

    @Test
    void callsThatACloseCutsShortMayHaveTakenEffect() throws Exception {
        scene.clusters.pause(1).pause(2);
        Set<String> stops = Set.of(
                "leave",
                "shutdown",
                "announceRestart",
                "begin",
                "drain",
                "drainByDefaultDeadlines",
                "handOff",
                "handOver");
        Map<String, CompletableFuture<?>> calls = callAll(stops);
        scene.clusters.run(ofSeconds(1));
        calls.values().removeIf(CompletableFuture::isDone);

        scene.caller.gracefulLeave().timeout(ofSeconds(1));
        scene.caller.close();
        scene.clusters.run(ofSeconds(2)).resume(1).resume(2).run(ofSeconds(30));

        assertTrue(calls.size() > 25, calls.keySet().toString());
        Map<String, String> others = otherThan(calls, "effect, no retry");
        assertEquals(Set.of("no effect, no retry"), Set.copyOf(others.values()), "these calls only wait");
        // A shutdown withdraws the claims that it has not won yet.
        others.keySet().removeIf(call -> call.matches("Leases\\.(claim|tryClaim).*"));
        assertEquals(Set.of("Cluster.ready[]", "Lifecycle.ready[]", "Partitions.loaded[]"), others.keySet());
        assertTrue(scene.effects().contains("query"), scene.effects().toString());
    }

    private static Map<String, String> otherThan(Map<String, CompletableFuture<?>> calls, String right) {
        Map<String, String> outcomes = new TreeMap<>();
        calls.forEach((name, call) ->
                outcomes.put(name, call.handle(EveryCallTest::describe).getNow("is pending")));
        outcomes.values().removeIf(right::equals);
        return outcomes;
    }

    private static String describe(Object value, Throwable thrown) {
        return HearsayFailure.of(thrown)
                .map(failure -> (failure.mayHaveTakenEffect() ? "effect" : "no effect")
                        + (failure.retryMayHelp() ? ", retry" : ", no retry"))
                .orElse(thrown == null ? "completes" : thrown.toString());
    }

    private Map<String, CompletableFuture<?>> callAll(Set<String> except) throws Exception {
        Map<String, CompletableFuture<?>> calls = new TreeMap<>();
        for (Method method : methods()) {
            if (!except.contains(method.getName()) && !AWAIT_AN_END.contains(method.getName())) {
                List<Object> arguments = new ArrayList<>();
                for (Class<?> type : method.getParameterTypes()) {
                    arguments.add(sample(type));
                }
                calls.put(name(method), call(method, arguments.toArray()));
            }
        }
        return calls;
    }

    private CompletableFuture<?> call(Method method, Object[] arguments) throws Exception {
        try {
            return (CompletableFuture<?>) method.invoke(sample(method.getDeclaringClass()), arguments);
        } catch (InvocationTargetException e) {
            return CompletableFuture.failedFuture(e.getCause());
        }
    }

    private Object sample(Class<?> type) throws IOException {
        if (type == InputStream.class) {
            return new ByteArrayInputStream(Files.readAllBytes(backup));
        }
        if (type.isPrimitive()) {
            return Map.of(long.class, 1L, int.class, 1, boolean.class, false).get(type);
        }
        return type == Object.class
                ? NAME
                : samples.stream()
                        .filter(type::isInstance)
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("add a sample of " + type));
    }

    private static String name(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName()
                + Stream.of(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .toList();
    }

    private static List<Method> methods() throws Exception {
        Path from = Path.of(Cluster.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<Method> methods = new ArrayList<>();
        try (FileSystem jar = Files.isDirectory(from) ? null : FileSystems.newFileSystem(from)) {
            Path root = jar == null ? from : jar.getPath("/");
            try (Stream<Path> files = Files.walk(root.resolve("dev"))) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".class")).toList()) {
                    String name = root.relativize(file)
                            .toString()
                            .replace(".class", "")
                            .replaceAll("[/\\\\]", ".");
                    if (name.contains(".internal.") || name.contains(".metrics.")) {
                        continue; // They need Micrometer, and offer no calls.
                    }
                    Class<?> type = Class.forName(name, false, Cluster.class.getClassLoader());
                    if (Modifier.isPublic(type.getModifiers()) && !ELSEWHERE.contains(type)) {
                        methods.addAll(Arrays.asList(type.getDeclaredMethods()));
                    }
                }
            }
        }
        methods.removeIf(method ->
                method.getReturnType() != CompletableFuture.class || !Modifier.isPublic(method.getModifiers()));
        methods.sort(Comparator.comparing(EveryCallTest::name));
        return methods;
    }
}
