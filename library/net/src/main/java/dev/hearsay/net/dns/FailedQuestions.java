package dev.hearsay.net.dns;

import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.resolver.dns.DnsNameResolverException;
import io.netty.resolver.dns.DnsQueryLifecycleObserver;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Finds the questions of one look-up that no DNS server has answered. Netty's exception does not tell: it has only the
 * last query's cause, so "no such name" in one search domain would hide a failure in the one that has the name.
 * Thread-safe.
 */
final class FailedQuestions {
    private static final String ANSWERED = "";

    /** By name and type: the first failure, or {@link #ANSWERED} once any server has answered. */
    private final Map<String, String> results = new ConcurrentSkipListMap<>();

    Optional<String> first() {
        return results.values().stream().filter(each -> !each.equals(ANSWERED)).findFirst();
    }

    DnsQueryLifecycleObserver observe(DnsQuestion question) {
        return new Query(question);
    }

    /** One question to one server. */
    private final class Query implements DnsQueryLifecycleObserver {
        private final DnsQuestion question;
        private final String key;
        private boolean sent;
        private boolean toLoopback;

        Query(DnsQuestion question) {
            this.question = question;
            this.key = question.name() + question.type().name();
        }

        @Override
        public void queryWritten(InetSocketAddress server, ChannelFuture future) {
            sent = true;
            toLoopback = !server.isUnresolved() && server.getAddress().isLoopbackAddress();
        }

        /** Netty also reports "no such name" and an empty answer here, and that it has no server left to ask. */
        @Override
        public void queryFailed(Throwable cause) {
            if (cause instanceof DnsNameResolverException) {
                results.putIfAbsent(key, "no DNS server answers");
            } else if (sent) {
                querySucceed();
            }
        }

        /**
         * systemd-resolved reports an error for names that it does not forward: those without a domain, which c-ares
         * excuses too, and those in {@code .local}. A refusal from another machine may be a fault of Kubernetes' DNS.
         */
        private boolean meansUnknownName(DnsResponseCode code) {
            return question.name().matches("[^.]*\\.?")
                    || (toLoopback
                            && code.equals(DnsResponseCode.REFUSED)
                            && question.name().matches("(?i).*\\.local\\.?"));
        }

        @Override
        public DnsQueryLifecycleObserver queryNoAnswer(DnsResponseCode code) {
            if (meansUnknownName(code)) {
                querySucceed();
            } else {
                results.putIfAbsent(key, "DNS answers " + code);
            }
            return observe(question);
        }

        @Override
        public void querySucceed() {
            results.put(key, ANSWERED);
        }

        @Override
        public DnsQueryLifecycleObserver queryCNAMEd(DnsQuestion alias) {
            querySucceed();
            return observe(alias);
        }

        @Override
        public DnsQueryLifecycleObserver queryRedirected(List<InetSocketAddress> servers) {
            return observe(question);
        }

        @Override
        public void queryCancelled(int queriesRemaining) {}
    }
}
