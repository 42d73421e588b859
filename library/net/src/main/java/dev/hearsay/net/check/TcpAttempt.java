package dev.hearsay.net.check;

import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.node.service.CheckRunner.Result;
import dev.hearsay.node.text.HostPort;
import io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;

/** Passes when the connection is accepted. */
final class TcpAttempt extends Attempt {
    TcpAttempt(CheckTarget.Tcp target, CompletableFuture<Result> result) {
        super(new HostPort(target.host(), target.port()), result);
    }

    @Override
    String title() {
        return "TCP connect " + endpoint();
    }

    @Override
    void ask(Channel channel) {
        finish(HealthStatus.PASSING, "Success");
        var _ = channel.close();
    }
}
