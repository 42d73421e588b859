package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.spring.join.Waiting;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;

/** Hands the partitions of each {@link Cluster} bean over while the beans that {@code onRelease} uses still work. */
final class PartitionsHandoff extends LifecycleStep implements BeanPostProcessor {
    private static final Logger log = LoggerFactory.getLogger(PartitionsHandoff.class);

    private final ConfigurableApplicationContext context;
    private final List<Partitions.Lifecycle> nodes = new CopyOnWriteArrayList<>();

    PartitionsHandoff(ConfigurableApplicationContext context) {
        super(HAND_OVER);
        this.context = context;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Cluster cluster) {
            try {
                nodes.add(Partitions.lifecycle(cluster));
            } catch (UnsupportedOperationException | IllegalStateException noPartitions) {
                return bean;
            }
        }
        return bean;
    }

    @Override
    void onStart() {}

    @Override
    void onStop() {
        // A handoff is final, and a context that is only stopped may start again.
        if (context.isClosed()) {
            nodes.forEach(node -> Waiting.join(node.handOver().exceptionally(failure -> {
                log.warn("Partitions were not handed over: {}", failure.toString());
                return null;
            })));
        }
    }
}
