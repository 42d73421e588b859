package dev.hearsay.agent.consul;

import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.service.AgentServices;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What Consul's interface needs of the agent around the node.
 *
 * @param services takes the changes of services and checks
 * @param tokens what clients must present
 * @param ready whether the node has the cluster's data. Until then, whatever depends on that data gets 503
 * @param allowConsistent whether to answer {@code ?consistent} from memory instead of refusing it
 * @param confirm what writes of keys wait for
 * @param reload reads the configuration again, and returns its mistakes. It may block
 */
public record ConsulHost(
        String datacenter,
        AgentServices services,
        Tokens tokens,
        BooleanSupplier ready,
        boolean allowConsistent,
        Confirm confirm,
        Supplier<List<String>> reload) {}
