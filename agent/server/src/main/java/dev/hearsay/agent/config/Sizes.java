package dev.hearsay.agent.config;

import dev.hearsay.TransportMode;
import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.service.ServiceFact;
import dev.hearsay.wire.Tags;

/** Finds the tags and services that a member would refuse for their size, without starting one. */
public final class Sizes {
    private Sizes() {}

    /** Throws if the tags or services exceed the limits of these settings, and names each that does. */
    public static void check(AgentSettings settings) throws ConfigException {
        Mistakes mistakes = new Mistakes();
        check(mistakes, () -> checkTags(settings));
        ConfiguredServices configured = settings.services();
        int maxBytes = settings.number(Setting.STATE_MAX_VALUE);
        configured
                .services()
                .values()
                .forEach(each -> check(mistakes, () -> ServiceFact.checkSize(each.service(), each.checks(), maxBytes)));
        if (!configured.memberChecks().isEmpty()) {
            check(mistakes, () -> ServiceFact.checkSize(null, configured.memberChecks(), maxBytes));
        }
        mistakes.refuse();
    }

    private static void check(Mistakes mistakes, Runnable rule) {
        try {
            rule.run();
        } catch (IllegalArgumentException e) {
            mistakes.add(new ConfigException(String.valueOf(e.getMessage())));
        }
    }

    /** The member's name and datacenter add records only where there is room. */
    private static void checkTags(AgentSettings settings) {
        Bytes tags = Tags.encode(settings.tags(), NodeSetup.capabilities(settings.config(), settings.state(), null));
        Voters voters = Voters.parse(settings.list(Setting.VOTERS)).withGroup(settings.text(Setting.LEASE_GROUP));
        boolean tcp = new SecuritySettings(settings).transport() != TransportMode.UDP;
        var unused = NodeSetup.meta("", tags, voters, tcp, "");
    }
}
