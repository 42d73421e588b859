package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.UserEvent;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@HearsayTest(
        value = ListenersTest.App.class,
        properties = {"spring.main.web-application-type=none", "spring.main.lazy-initialization=true", "topic=deploy"})
class ListenersTest {
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class App {
        final List<String> heard = new CopyOnWriteArrayList<>();

        @HearsayListener
        void member(MemberEvent event) {
            heard.add(event.kind() + " " + event.member().name());
        }

        @HearsayListener("${topic}")
        void event(UserEvent event) {
            heard.add("event " + event.name());
        }

        @HearsayListener("prices")
        void change(StateChange change) {
            heard.add("change " + change.key().text());
        }

        @Bean
        Answers answers() {
            ProxyFactory proxy = new ProxyFactory(new Answers());
            proxy.addAdvice((MethodInterceptor) call -> "advised " + call.proceed());
            return (Answers) proxy.getProxy();
        }
    }

    static class Answers {
        @HearsayListener("load")
        public String load(IncomingQuery query) {
            return query.name();
        }
    }

    @Test
    void methods_hear_what_they_ask_for(Applications applications) {
        Cluster cluster = applications.get(0).getBean(Cluster.class);
        cluster.event("other", new byte[0]).join();
        cluster.event("deploy", new byte[0]).join();
        cluster.state().map("other", Codec.TEXT).put("ink", "1").join();
        cluster.state().map("prices", Codec.TEXT).put("paper", "2").join();

        for (int i = 0; i < 2; i++) {
            List<String> heard = applications.get(i).getBean(App.class).heard;
            List<String> expected = List.of("JOINED instance-" + (1 - i), "event deploy", "change paper");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(heard).containsAll(expected));
            assertThat(heard).doesNotContain("event other", "change ink");
        }
    }

    @Test
    void the_result_answers_a_query_through_the_proxy(Applications applications) {
        var result = applications
                .get(0)
                .getBean(Cluster.class)
                .query(QueryRequest.named("load").withTimeout(Duration.ofSeconds(30)))
                .join();

        assertEquals("advised load", result.answers().get("instance-1").text());
    }

    static class WrongParameter {
        @HearsayListener
        void hear(String text) {}
    }

    static class WrongResult {
        @HearsayListener
        String hear(UserEvent event) {
            return event.name();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {WrongParameter.class, WrongResult.class})
    void a_wrong_signature_ends_the_start(Class<?> type) {
        Contexts.runner()
                .withBean(type)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining(type.getSimpleName() + ".hear"));
    }
}
