package system;

import dev.hearsay.Hearsay;
import dev.hearsay.TlsConfig;
import dev.hearsay.api.Cluster;
import dev.hearsay.spring.HearsayCustomizer;
import dev.hearsay.wire.WireConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The least program that starts a member, for the script "doors". System properties have the agent's names for settings. */
@NullMarked
public final class Door {
    private Door() {}

    public static void main(String[] arguments) {
        Hearsay.Builder builder = Hearsay.builder().environment(System.getenv());
        setting("node_name").ifPresent(builder::name);
        setting("bind").ifPresent(builder::bind);
        setting("advertise").ifPresent(builder::advertise);
        setting("retry_join").ifPresent(builder::seeds);
        setting("encrypt_key").ifPresent(builder::encrypt);
        setting("datacenter").ifPresent(builder::datacenter);
        setting("role").ifPresent(role -> builder.tag("role", role));
        setting("tls_deny_file")
                .ifPresent(file -> builder.tls(
                        TlsConfig.pem(Path.of("tls/tls.crt"), Path.of("tls/tls.key"), Path.of("tls/ca.crt"))
                                .withPeers("member.test")
                                .withDenyFile(Path.of(file))));
        customize(builder);
        run(builder.start());
    }

    /** The same with the starter. */
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    public static class Starter {
        public static void main(String[] arguments) {
            run(SpringApplication.run(Starter.class, arguments).getBean(Cluster.class));
        }

        @Bean
        HearsayCustomizer customizer() {
            return Door::customize;
        }
    }

    /** Applies the settings that have no Spring property. */
    private static void customize(Hearsay.Builder builder) {
        setting("seed_source").ifPresent(seed -> builder.seedSource(self -> List.of(seed)));
        setting("snapshot_path").ifPresent(file -> builder.snapshotFile(Path.of(file), false));
        setting("encrypt_verify_incoming")
                .ifPresent(off -> builder.wire(WireConfig.PLAIN.toBuilder()
                        .verifyIncoming(false)
                        .verifyOutgoing(false)
                        .build()));
    }

    private static void run(Cluster cluster) {
        try {
            setting("later_join").ifPresent(seed -> cluster.join(seed).join());
        } catch (IllegalArgumentException refused) {
            System.out.println(refused.getMessage());
        }
        System.out.println("The member is running");
        cluster.closed().join();
    }

    private static Optional<String> setting(String name) {
        return Optional.ofNullable(System.getProperty(name));
    }
}
