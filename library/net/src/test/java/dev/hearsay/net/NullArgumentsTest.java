package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Admission;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Delegate;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.KeyringStore;
import dev.hearsay.api.Keys;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.MemberlistCluster;
import dev.hearsay.api.Pool;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.api.StateBackup;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.Versions;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.WireConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Whoever gives a null hears at once, at the call itself, which parameter it was: in every public method there is. */
class NullArgumentsTest {
    /** What applications implement: there it is Hearsay that calls. Of {@link Codec} the ready ones are tried. */
    private static final Set<Class<?>> IMPLEMENTED_BY_APPLICATIONS = Set.of(
            Admission.class,
            Codec.Conversion.class,
            Delegate.class,
            KeyringStore.class,
            Cluster.Listener.class,
            QueryListener.class,
            SeedSource.class,
            StateListener.class);

    private static final Set<Class<?>> GIVEN_BY_APPLICATIONS = Set.of(QueryRequest.class, Seeds.class);

    /** What a method says that is of no use there, whatever it is given. */
    private static final String NEVER = UnsupportedOperationException.class.getName();

    private final Nodes nodes = new Nodes();
    private final Map<Class<?>, Object> samples = new LinkedHashMap<>();

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** One of each type that a public method takes, or belongs to. */
    private void gather() throws Exception {
        Cluster cluster = nodes.start("nulls");
        MemberlistCluster bare =
                nodes.start(Nodes.builder("bare"), builder -> builder.startMemberlist(new Delegate() {}));
        CompletableFuture<IncomingQuery> query = new CompletableFuture<>();
        Cluster.Subscription asked = cluster.onQuery("q", query::complete);
        var _ = cluster.query(QueryRequest.named("q"));
        samples.put(IncomingQuery.class, query.get(20, TimeUnit.SECONDS));
        asked.close();
        State state = cluster.state();
        samples.put(Cluster.class, cluster);
        samples.put(ClusterMember.class, cluster.self());
        samples.put(MemberlistCluster.class, bare);
        samples.put(Cluster.Subscription.class, (Cluster.Subscription) () -> {});
        samples.put(Cluster.Listener.class, (Cluster.Listener) event -> {});
        samples.put(Keys.class, cluster.keys());
        samples.put(State.class, state);
        samples.put(State.SharedMap.class, state.map("m", Codec.TEXT));
        samples.put(State.SharedSet.class, state.set("s", Codec.TEXT));
        samples.put(State.SharedCounter.class, state.counter("c"));
        samples.put(State.SharedRegister.class, state.register("r", Codec.TEXT));
        samples.put(State.RegisterValues.class, state.register("r", Codec.TEXT).read());
        samples.put(State.MemberValue.class, state.memberValue("v", Codec.TEXT));
        samples.put(StateView.class, state.snapshot());
        samples.put(Codec.class, Codec.TEXT);
        samples.put(Codec.Conversion.class, (Codec.Conversion<?, ?>) any -> any);
        samples.put(QueryResult.class, new QueryResult(Set.of(), Map.of(), Set.of(), Duration.ZERO));
        samples.put(
                StateChange.class, new StateChange(StateType.MAP, "m", Bytes.EMPTY, null, null, Instant.EPOCH, true));
        samples.put(StateBackup.class, state.backup());
        samples.put(StateBackup.Existing.class, StateBackup.Existing.KEEP);
        samples.put(InputStream.class, InputStream.nullInputStream());
        samples.put(Class.class, State.class);
        samples.put(Type.class, String.class);
        samples.put(Function.class, Function.identity());
        samples.put(MessageConfig.class, MessageConfig.DEFAULTS);
        samples.put(RequestType.class, RequestType.of("r", Codec.TEXT, Codec.TEXT));
        samples.put(RequestHandler.class, (RequestHandler<?, ?>) request -> null);
        samples.put(Entities.Loader.class, (Entities.Loader<?>) key -> key);
        samples.put(Seeds.class, Seeds.of());
        samples.put(Lifecycle.class, cluster.lifecycle());
        samples.put(GracefulLeave.class, cluster.gracefulLeave());
        samples.put(Pool.class, cluster.pool());
        samples.put(QueryRequest.class, QueryRequest.named("q"));
        samples.put(QueryListener.class, QueryListener.SILENT);
        samples.put(StateListener.class, (StateListener) change -> {});
        samples.put(StateType.class, StateType.MAP);
        samples.put(Hearsay.Builder.class, Nodes.builder("built"));
        samples.put(Delegate.class, new Delegate() {});
        samples.put(Admission.class, new Admission() {});
        samples.put(KeyringStore.class, (KeyringStore) keys -> {});
        samples.put(Config.class, Config.lan());
        samples.put(SerfConfig.class, SerfConfig.DEFAULTS);
        samples.put(StateConfig.class, StateConfig.DEFAULTS);
        samples.put(WireConfig.class, WireConfig.PLAIN);
        samples.put(Versions.class, Versions.SERF);
        samples.put(HearsayRuntime.class, HearsayRuntime.create());
        samples.put(GossipKey.class, GossipKey.parse("MDEyMzQ1Njc4OWFiY2RlZg=="));
        samples.put(Bytes.class, Bytes.EMPTY);
        samples.put(String.class, "text");
        samples.put(String[].class, new String[0]);
        samples.put(byte[].class, new byte[0]);
        samples.put(Object.class, "text");
        samples.put(Duration.class, Duration.ofSeconds(1));
        samples.put(Path.class, Path.of("target", "nulls"));
        samples.put(Executor.class, (Executor) Runnable::run);
        samples.put(Collection.class, List.of());
        samples.put(List.class, List.of());
        samples.put(Map.class, Map.of());
        samples.put(SortedMap.class, new TreeMap<>());
        samples.put(Consumer.class, (Consumer<Object>) any -> {});
        samples.put(UnaryOperator.class, UnaryOperator.identity());
        samples.put(boolean.class, false);
        samples.put(int.class, 1);
        samples.put(long.class, 1L);
        samples.put(double.class, 0.5);
    }

    @Test
    void every_public_method_names_the_parameter_that_is_null() throws Exception {
        gather();
        List<Class<?>> types = new ArrayList<>(classesBeside(Cluster.class));
        types.addAll(List.of(Hearsay.class, Hearsay.Builder.class, Bytes.class));
        List<String> wrong = new ArrayList<>();
        int tried = 0;
        for (Class<?> type : types) {
            if (!Modifier.isPublic(type.getModifiers()) || IMPLEMENTED_BY_APPLICATIONS.contains(type)) {
                continue;
            }
            List<Executable> calls = new ArrayList<>(Arrays.asList(type.getMethods()));
            if (GIVEN_BY_APPLICATIONS.contains(type)) {
                calls.addAll(Arrays.asList(type.getConstructors()));
            }
            for (Executable call : calls) {
                if (call.getDeclaringClass().getName().startsWith("dev.hearsay.") && isAsked(call)) {
                    tried += tryNulls(type, call, wrong);
                }
            }
        }
        assertTrue(tried > 100, tried + " parameters");
        assertEquals(List.of(), wrong, () -> String.join("\n", wrong));
    }

    /** The other records are what Hearsay gives: a test of an application may make them of what it needs. */
    private static boolean isAsked(Executable call) {
        Class<?> type = call.getDeclaringClass();
        boolean makesWhatIsGiven =
                type.isRecord() && Modifier.isStatic(call.getModifiers()) && !GIVEN_BY_APPLICATIONS.contains(type);
        return !call.getName().equals("equals") && !type.isEnum() && !makesWhatIsGiven;
    }

    /** Gives null for each parameter that may not be null, one after the other; returns how many there are. */
    private int tryNulls(Class<?> type, Executable call, List<String> wrong) {
        Parameter[] parameters = call.getParameters();
        int tried = 0;
        for (int i = 0; i < parameters.length; i++) {
            if (parameters[i].getType().isPrimitive()
                    || parameters[i].getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                continue;
            }
            tried++;
            String where = type.getSimpleName() + "." + call.getName() + "(" + parameters[i].getName() + ")";
            String said = callWithNull(type, call, i);
            if (!said.equals(parameters[i].getName() + " is null") && !said.startsWith(NEVER)) {
                wrong.add(where + ": " + said);
            }
        }
        return tried;
    }

    /** The message of the NullPointerException, or what happened instead. */
    private String callWithNull(Class<?> type, Executable call, int index) {
        Object[] arguments = new Object[call.getParameterCount()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = i == index ? null : sample(call.getParameterTypes()[i]);
        }
        try {
            if (call instanceof Constructor<?> constructor) {
                constructor.newInstance(arguments);
            } else {
                boolean isStatic = Modifier.isStatic(call.getModifiers());
                call.setAccessible(true);
                ((Method) call).invoke(isStatic ? null : sample(type), arguments);
            }
            return "taken";
        } catch (InvocationTargetException e) {
            Throwable thrown = e.getCause();
            return thrown instanceof NullPointerException ? String.valueOf(thrown.getMessage()) : thrown.toString();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(call.toString(), e);
        }
    }

    private Object sample(Class<?> type) {
        Object sample = samples.get(type);
        assertFalse(sample == null, "no sample of " + type + ": add one to this test");
        return sample;
    }

    /** All classes of that one's package, from its folder or jar. */
    private static List<Class<?>> classesBeside(Class<?> one) throws Exception {
        URI from = one.getProtectionDomain().getCodeSource().getLocation().toURI();
        if (Files.isDirectory(Path.of(from))) {
            return classesIn(Path.of(from), one);
        }
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(from))) {
            return classesIn(jar.getPath("/"), one);
        }
    }

    private static List<Class<?>> classesIn(Path root, Class<?> one) {
        Path folder = root.resolve(one.getPackageName().replace('.', '/'));
        try (Stream<Path> files = Files.list(folder)) {
            List<Class<?>> classes = new ArrayList<>();
            for (String file :
                    files.map(f -> f.getFileName().toString()).sorted().toList()) {
                if (file.endsWith(".class") && !file.equals("package-info.class")) {
                    classes.add(Class.forName(
                            one.getPackageName() + "." + file.substring(0, file.length() - ".class".length()),
                            false,
                            one.getClassLoader()));
                }
            }
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException e) {
            throw new LinkageError(String.valueOf(e.getMessage()), e);
        }
    }

    @Test
    void nulls_inside_are_named_too() {
        Cluster cluster = nodes.start("inside");
        Map<String, String> tags = new TreeMap<>();
        tags.put("role", null);
        assertSays("the value of 'role' in tags is null", () -> cluster.tags(tags));
        assertSays("one of the seeds is null", () -> cluster.join("127.0.0.1", null));
        assertSays("one of the nodes is null", () -> QueryRequest.named("q").withNodes("a", null));
    }

    private static void assertSays(String message, org.junit.jupiter.api.function.Executable call) {
        assertEquals(message, assertThrows(NullPointerException.class, call).getMessage());
    }

    @Test
    void a_codec_that_returns_null_is_named_at_the_call() {
        Codec<String> broken = new Codec<>() {
            @Override
            public byte[] encode(String value) {
                return null;
            }

            @Override
            public String decode(byte[] bytes) {
                return null;
            }
        };
        State state = nodes.start("codec").state();
        IllegalArgumentException refused = assertThrows(
                IllegalArgumentException.class, () -> state.map("m", broken).put("k", "v"));
        assertTrue(refused.getMessage().contains(broken.getClass().getName()), refused::getMessage);
    }
}
