package dev.hearsay.spring.rolling;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.cache.spring.HearsayCacheAutoConfiguration;
import dev.hearsay.spring.HearsayAutoConfiguration;
import dev.hearsay.spring.HearsayListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/**
 * One process of {@link RollingRestartsTest}. Each partition's state is a counter. The working directory stands for a
 * database: a holder locks its partition's file, which shows a second holder, and saves each count, which shows lost state.
 */
@Configuration(proxyBeanMethods = false)
@EnableCaching
@ImportAutoConfiguration({HearsayAutoConfiguration.class, HearsayCacheAutoConfiguration.class})
class CounterApplication {
    static final int PARTITIONS = 64;
    static final String SERVICE = "counter";
    static final String FAULTS = "faults";

    private static final Logger log = LoggerFactory.getLogger(CounterApplication.class);
    private static final Codec<Long> NUMBER = Codec.of(
            number -> ByteBuffer.allocate(Long.BYTES).putLong(number).array(),
            bytes -> ByteBuffer.wrap(bytes).getLong());
    private static final RequestType<Long, Long> ADD = RequestType.of("add", NUMBER, NUMBER);

    public static void main(String[] arguments) throws IOException {
        var context = SpringApplication.run(CounterApplication.class, arguments);
        // The input ends with the test, however that ends.
        while (System.in.read() >= 0) {}
        context.close();
    }

    @Bean
    Counters counters(CacheManager caches) {
        return new Counters(caches);
    }

    @Bean
    Partitions partitions(Cluster cluster, Counters counters) {
        return cluster.partitions()
                .amongService(SERVICE)
                .count(PARTITIONS)
                .onAcquire(NUMBER, counters::acquire)
                .onRelease(NUMBER, counters::release)
                .onConflict(NUMBER, Math::max)
                .onRequest(ADD, request -> counters.add(request.partition(), request.payload()))
                .build();
    }

    @Bean
    Load load(Cluster cluster, Partitions partitions, Counters counters) {
        return new Load(cluster, partitions, counters);
    }

    static String owners(PartitionMap map) {
        return IntStream.range(0, PARTITIONS).mapToObj(map::ownersOf).toList().toString();
    }

    static long saved(Path folder, int partition) {
        try {
            Path file = folder.resolve("count-" + partition);
            return Files.exists(file) ? Files.size(file) : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void append(String file, byte[] bytes) {
        try {
            Files.write(Path.of(file), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void fault(String what) {
        note(FAULTS, what);
    }

    private static void note(String file, String what) {
        log.warn(what);
        append(file, Codec.TEXT.encode(System.getProperty("hearsay.name") + ": " + what + "\n"));
    }

    static final class Counters {
        private final Map<Integer, Long> counts = new ConcurrentHashMap<>();
        private final Map<Integer, FileChannel> locks = new ConcurrentHashMap<>();
        private final Cache cache;

        Counters(CacheManager caches) {
            cache = caches.getCache("counts");
        }

        void acquire(int partition, Optional<Long> state) {
            try {
                FileChannel file = FileChannel.open(
                        Path.of("lock-" + partition), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                locks.put(partition, file);
                FileLock lock = file.tryLock();
                if (lock == null) {
                    fault("partition " + partition + " has two holders");
                }
            } catch (IOException e) {
                fault(e.toString());
            }
            long saved = saved(Path.of(""), partition);
            if (state.orElse(0L) != saved) {
                fault("partition " + partition + " arrived with " + state + " instead of " + saved);
            }
            counts.put(partition, saved);
        }

        long release(int partition) {
            long count = counts.remove(partition);
            try {
                locks.remove(partition).close();
            } catch (IOException e) {
                fault(e.toString());
            }
            return count;
        }

        long add(int partition, long amount) {
            Long count = counts.computeIfPresent(partition, (same, before) -> {
                append("count-" + partition, new byte[(int) amount]);
                return before + amount;
            });
            if (count == null) {
                fault("a request for partition " + partition + " reached a member that does not hold it");
                return 0;
            }
            cache.evict(partition);
            return count;
        }

        long cached(int partition) {
            return cache.get(partition, () -> saved(Path.of(""), partition));
        }
    }

    /** Adds, reads and publishes, from the moment at which the application is ready until it is told to stop. */
    static final class Load {
        private final Cluster cluster;
        private final Partitions partitions;
        private final Counters counters;
        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private final Semaphore inFlight = new Semaphore(32);
        private final Map<Long, Long> heard = new ConcurrentHashMap<>();
        private final Map<String, Boolean> finished = new ConcurrentHashMap<>();

        Load(Cluster cluster, Partitions partitions, Counters counters) {
            this.cluster = cluster;
            this.partitions = partitions;
            this.counters = counters;
        }

        @EventListener(ApplicationReadyEvent.class)
        void begin() {
            var _ = timer.scheduleWithFixedDelay(this::step, 0, 50, TimeUnit.MILLISECONDS);
        }

        @EventListener(ContextClosedEvent.class)
        void end() {
            timer.shutdown();
        }

        private void step() {
            int key = ThreadLocalRandom.current().nextInt(1000);
            counters.cached(key % PARTITIONS);
            var _ = cluster.topic("news", Codec.TEXT).publish("more");
            if (inFlight.tryAcquire()) {
                var _ = partitions.request("key-" + key, ADD, 1L).whenComplete((count, failure) -> {
                    inFlight.release();
                    if (failure == null) {
                        append("answered", new byte[1]);
                    } else {
                        note("failed", failure.toString());
                    }
                });
            }
        }

        @HearsayListener
        void onMember(MemberEvent event) {
            log.info("{} {}", event.kind(), event.member().name());
        }

        @HearsayListener("news")
        void onNews(TopicMessage<String> message) {
            Long before = heard.put(message.session(), message.sequence());
            if (before != null && message.sequence() <= before) {
                fault("message " + message.sequence() + " of " + message.publisher() + " came after " + before);
            }
            if (message.payload().equals("last")) {
                finished.put(message.publisher(), true);
            }
        }

        @HearsayListener("finish")
        CompletableFuture<Void> finish(Request<byte[]> request) {
            end();
            return cluster.topic("news", Codec.TEXT).publish("last");
        }

        /** Answers with three lines: the owners in the map, the held partitions, and the publishers that were heard to the end. */
        @HearsayListener("view")
        String view(Request<byte[]> request) {
            List<Integer> held = counters.counts.keySet().stream().sorted().toList();
            return owners(partitions.map()) + "\n" + held + "\n"
                    + finished.keySet().stream().sorted().toList();
        }

        @HearsayListener("cached")
        String cached(Request<byte[]> request) {
            return IntStream.range(0, PARTITIONS)
                    .mapToObj(counters::cached)
                    .toList()
                    .toString();
        }
    }
}
