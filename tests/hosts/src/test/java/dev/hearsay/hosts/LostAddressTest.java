package dev.hearsay.hosts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** An agent that is told to listen on one interface, whose lease ends. */
@Execution(ExecutionMode.CONCURRENT)
class LostAddressTest {
    @Test
    void who_listens_on_an_address_that_is_gone_says_so_and_when_it_is_back() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            AgentOnHost agent = a.agent("-iface=eth0");

            a.run("ip", "address", "del", "10.1.0.1/24", "dev", "eth0");
            a.run("ip", "address", "add", "10.1.0.9/24", "dev", "eth0");
            agent.process()
                    .awaitLog("[WARN] hearsay: member 'a': listens on 10.1.0.1 only, which this machine has no longer");

            a.run("ip", "address", "add", "10.1.0.1/24", "dev", "eth0");
            agent.process().awaitLog("member 'a' listens on 10.1.0.1, which this machine has again");
        }
    }
}
