package dev.hearsay.agent.config;

import dev.hearsay.TransportMode;
import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.node.feature.Metadata;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.service.ServiceFact;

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

    private static void checkTags(AgentSettings settings) {
        Metadata metadata = new Metadata(
                NodeSetup.capabilities(settings.config(), settings.state(), null),
                Voters.parse(settings.list(Setting.VOTERS)).withGroup(settings.text(Setting.LEASE_GROUP)),
                new SecuritySettings(settings).transport() != TransportMode.UDP,
                settings.announcedDatacenter());
        try {
            metadata.check(settings.tags());
        } catch (IllegalArgumentException e) {
            throw settings.has(Setting.TAGS_FILE)
                    ? new IllegalArgumentException(settings.file(Setting.TAGS_FILE) + ": " + e.getMessage(), e)
                    : e;
        }
    }
}
