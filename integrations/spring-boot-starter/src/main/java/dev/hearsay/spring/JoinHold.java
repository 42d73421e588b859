package dev.hearsay.spring;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.spring.join.FirstJoin;
import dev.hearsay.spring.join.TestIsolation;
import dev.hearsay.spring.join.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Keeps a member with seeds or seed sources unready until its join, and begins the join early for a bean that needs the
 * cluster. Otherwise the join waits for {@link SeedJoin}, when all seed sources exist.
 *
 * <p>It post-processes the {@link Cluster} bean to come before every bean that uses the member. Thread-safe.
 */
final class JoinHold implements BeanPostProcessor, DeferredJoin.Framework, FirstJoin.Sources {
    private static final Logger log = LoggerFactory.getLogger(JoinHold.class);

    private final ConfigurableListableBeanFactory beans;
    private final ConfigurableEnvironment environment;
    private final Thread starting = Thread.currentThread();
    private final AtomicReference<@Nullable FirstJoin> join = new AtomicReference<>();
    private volatile @Nullable Lifecycle held;
    private volatile Cluster.Subscription hold = () -> {};
    private volatile @Nullable Cluster member;
    private volatile boolean begun;
    private volatile boolean warned;

    /** Used by the starting thread only. */
    private boolean waited;

    /** The member's only way to its cluster is a bean that is waiting for the caller. */
    private static final class SourceInCreation extends IllegalStateException {
        private static final long serialVersionUID = 1;

        SourceInCreation(String source) {
            super(
                    "The member cannot join its cluster yet, because the seed source '" + source
                            + "' is or needs the bean that is being created. Use the cluster later, as in an ApplicationRunner");
        }
    }

    JoinHold(ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    /** Returns the member's one join. It may be needed before its bean exists, which a background bean must not create. */
    FirstJoin join(Cluster cluster) {
        HearsayProperties properties = beans.getBean(HearsayProperties.class);
        FirstJoin made = new FirstJoin(cluster, properties.checkedSeeds(), this, joinTimeout());
        FirstJoin first = join.compareAndExchange(null, made);
        return first == null ? made : first;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Cluster cluster) {
            onStarted(cluster, name);
        }
        return bean;
    }

    /** The starter calls this for its own member at once, because the port is open, and other post-processors may be slow. */
    void onStarted(Cluster cluster, String name) {
        if (member == null && getsSeeds(name)) {
            hold(cluster);
        }
    }

    private boolean getsSeeds(String name) {
        return List.of(beans.getBeanNamesForType(Cluster.class, true, false)).equals(List.of(name))
                || (beans.containsBeanDefinition(name)
                        && beans.getMergedBeanDefinition(name).isPrimary());
    }

    void hold(Cluster cluster) {
        try {
            DeferredJoin deferred = cluster.feature(DeferredJoin.class);
            member = cluster;
            deferred.defer(this);
        } catch (UnsupportedOperationException | IllegalStateException noLifecycle) {
            return;
        }
        Lifecycle lifecycle = cluster.lifecycle();
        boolean expectsOthers = hasFixedSeeds() || !sourceNames(false).isEmpty();
        if (expectsOthers && (lifecycle.founded() || lifecycle.phase().arriving())) {
            // The application's own bean may have joined already.
            hold = lifecycle.hold();
            held = lifecycle;
        }
    }

    /** Only a member that has been held calls back. */
    private Cluster member() {
        return requireNonNull(member);
    }

    private Duration joinTimeout() {
        return InvalidPropertyException.requireWait(
                "hearsay.join-timeout", beans.getBean(HearsayProperties.class).joinTimeout());
    }

    private boolean hasFixedSeeds() {
        return !beans.getBean(HearsayProperties.class).checkedSeeds().isEmpty();
    }

    /** Names the sources that a member's bean will get, without creating them. The table has a refusal of its own. */
    List<String> applicationSources(String member) {
        return sourceNames(false).stream()
                .filter(name -> getsSeeds(member) && !name.equals(SeedTableConfiguration.BEAN))
                .toList();
    }

    /** A test gets only the table, which exists there only if the test itself names it. */
    private List<String> sourceNames(boolean allowEagerInit) {
        return Stream.of(beans.getBeanNamesForType(SeedSource.class, true, allowEagerInit))
                .filter(name -> !TestIsolation.isApplied(environment) || name.equals(SeedTableConfiguration.BEAN))
                .toList();
    }

    /** Finds the sources at the join, so that they may depend on the cluster. The cluster leaves before they are destroyed. */
    @Override
    public List<SeedSource> find() {
        List<SeedSource> sources = new ArrayList<>();
        String unfinished = null;
        for (String name : sourceNames(true)) {
            try {
                if (beans.getBean(name) instanceof SeedSource source) {
                    sources.add(source);
                    for (String cluster : beans.getBeanNamesForType(Cluster.class)) {
                        beans.registerDependentBean(name, cluster);
                    }
                }
            } catch (BeanCreationException e) {
                if (!e.contains(BeanCurrentlyInCreationException.class)) {
                    throw e;
                }
                unfinished = name;
            }
        }
        if (unfinished != null && sources.isEmpty() && !hasFixedSeeds()) {
            throw new SourceInCreation(unfinished);
        }
        return sources;
    }

    @Override
    public void onBegun(boolean searches) {
        begun = true;
        Lifecycle lifecycle = held;
        if (lifecycle != null && !searches) {
            // A source's @Bean method has returned null, and no majority of no seeds will ever answer.
            lifecycle.ignoreRefusals();
        }
        hold.close();
    }

    @Override
    public Optional<String> beginJoin() {
        try {
            if (!begun) {
                var _ = InvalidPropertyException.naming("hearsay.seeds", join(member())::begin);
            }
            return Optional.empty();
        } catch (SourceInCreation e) {
            if (!warned) {
                warned = true;
                log.warn("{}", e.getMessage());
            }
            return Optional.ofNullable(e.getMessage());
        }
    }

    /** Moves the start's wait forward. Other threads, such as a reactive client's, must not be blocked. */
    @Override
    public void awaitJoin() {
        if (Thread.currentThread().equals(starting) && !waited && beginJoin().isEmpty()) {
            waited = true;
            Waiting.join(join(member()).start());
        }
    }

    /** An exception would fail the start. Spring's shutdown hook waits for this thread, so SIGTERM ends the wait. */
    @Override
    public void awaitData(BooleanSupplier isPending) {
        if (!Thread.currentThread().equals(starting) || beginJoin().isPresent()) {
            return;
        }
        awaitJoin();
        if (isPending.getAsBoolean()) {
            log.warn(
                    "The start waits, because a bean reads shared state or services before the member has its cluster's data: {}",
                    member().lifecycle().reason());
            Waiting.during(isPending);
        }
    }
}
