package system;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.spring.HearsayListener;
import java.io.IOException;
import java.util.Map;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The Spring application under test. The starter joins, registers the service and leaves. */
@NullMarked
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class SpringService {
    public static void main(String[] arguments) throws InterruptedException {
        Cluster cluster = SpringApplication.run(SpringService.class, arguments).getBean(Cluster.class);
        if (Callbacks.awaitReady(cluster)) {
            Callbacks.compete(cluster.leases());
        }
    }

    @HearsayListener("echo")
    byte[] echo(Request<byte[]> request) {
        return Callbacks.echo(request);
    }

    @Bean
    Partitions partitions(Cluster cluster) {
        return Callbacks.partitions(cluster);
    }

    @Bean
    InitializingBean newsAndJobs(Cluster cluster) {
        return () -> Callbacks.subscribeAndStartJobs(cluster);
    }

    @Bean
    HttpServer server(Cluster cluster, Partitions partitions, ApplicationAvailability availability) throws IOException {
        return new Routes(cluster, partitions)
                .serve(() -> availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);
    }

    @Profile("jobs")
    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    public static class ShedLockJobs {
        @Scheduled(cron = "*/10 * * * * *")
        @SchedulerLock(name = "report", lockAtLeastFor = "9s")
        public void report() {
            History.record("job", Map.of("slot", System.currentTimeMillis() / 10_000));
        }
    }
}
