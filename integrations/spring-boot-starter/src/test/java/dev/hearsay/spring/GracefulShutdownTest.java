package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.topic.TopicMessage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Listeners finish before the beans that they use are destroyed. */
@Timeout(60)
class GracefulShutdownTest {
    static final class Orders implements DisposableBean {
        final CountDownLatch running = new CountDownLatch(2);
        final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        final List<String> steps = new CopyOnWriteArrayList<>();
        private final Cluster cluster;

        Orders(Cluster cluster) {
            this.cluster = cluster;
        }

        @HearsayListener("order")
        void onRequest(Request<byte[]> request) {
            work();
        }

        @HearsayListener("orders")
        void onMessage(TopicMessage<byte[]> message) {
            work();
        }

        private void work() {
            running.countDown();
            mayReturn.join();
            write("listener");
        }

        @Override
        public void destroy() {
            write("destroy");
        }

        private void write(String step) {
            cluster.state().counter("writes").add(1).join();
            steps.add(step);
        }
    }

    @Test
    void runningListenersFinishAndAllWritesAreKept() {
        try (Cluster caller =
                Hearsay.builder().name("caller").bind("127.0.0.1", 0).start()) {
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(HearsayAutoConfiguration.class))
                    .withPropertyValues(
                            "hearsay.name=a",
                            "hearsay.bind=127.0.0.1:0",
                            "hearsay.drain=0",
                            "hearsay.leave-budget=50",
                            "hearsay.seeds=127.0.0.1:" + caller.self().address().getPort())
                    .withBean(Orders.class)
                    .run(context -> {
                        Orders orders = context.getBean(Orders.class);
                        Cluster node = context.getBean(Cluster.class);
                        await().atMost(Duration.ofSeconds(30))
                                .until(() -> caller.member("a").isPresent());
                        CompletableFuture<byte[]> accepted = caller.request("a", "order", new byte[0]);
                        node.topic("orders").publish(new byte[0]).get();
                        orders.running.await();

                        CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
                        // A member that is only draining still accepts requests.
                        await().atMost(Duration.ofSeconds(30))
                                .until(() -> !node.gracefulLeave().admit(CompletableFuture.completedFuture(null)));
                        Throwable refusal = caller.request("a", "order", new byte[0])
                                .handle((reply, failure) -> failure)
                                .get();
                        orders.mayReturn.complete(null);
                        closed.get();

                        assertThat(refusal)
                                .isInstanceOfSatisfying(
                                        MemberUnreachableException.class,
                                        e -> assertThat(e.sent()).isFalse());
                        assertThat(accepted.get()).isEmpty();
                        assertThat(orders.steps).containsExactly("listener", "listener", "destroy");
                        assertThat(caller.state().counter("writes").value()).isEqualTo(3);
                    });
        }
    }
}
