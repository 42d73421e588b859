package dev.hearsay.agent.config;

import dev.hearsay.agent.service.CheckDefinition;
import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.agent.service.ScriptChecks;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Services;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Adds up the services and checks of all files, and finds the mistakes that no definition has by itself. Used once. */
final class DefinitionMerger {
    static final String LIMITS =
            "an agent has at most " + Services.MAX_SERVICES + " services and " + Services.MAX_CHECKS + " checks";

    private final ScriptChecks scripts;
    private final Mistakes mistakes;
    private final Map<String, Registration> services = new LinkedHashMap<>();
    private final List<Check> memberChecks = new ArrayList<>();
    private final Map<String, String> servicePlaces = new HashMap<>();
    private final Map<String, String> checkPlaces = new HashMap<>();

    DefinitionMerger(ScriptChecks scripts, Mistakes mistakes) {
        this.scripts = scripts;
        this.mistakes = mistakes;
    }

    /** Takes the services first, then the checks. */
    ConfiguredServices merge(List<RawValue> definitions) {
        for (RawValue value : definitions) {
            if (value.definition() instanceof Registration registration) {
                mistakes.check(() -> at(value, "service", () -> add(registration, value.where())));
            } else if (value.definition() instanceof CheckDefinition check) {
                // A service with a mistake is missing here, which is not the fault of its check.
                mistakes.check(
                        () -> at(value, "check", () -> add(check, value.where())), Setting.SERVICE, Setting.SERVICES);
            }
            if (services.size() > Services.MAX_SERVICES || checkPlaces.size() > Services.MAX_CHECKS) {
                mistakes.add(new ConfigException(value.where() + ": " + LIMITS));
                break;
            }
        }
        return new ConfiguredServices(Collections.unmodifiableMap(services), List.copyOf(memberChecks));
    }

    private static void at(RawValue value, String kind, Runnable step) throws ConfigException {
        try {
            step.run();
        } catch (IllegalArgumentException e) {
            throw new ConfigException(value.where() + ", " + kind + " '" + value.text() + "': " + e.getMessage());
        }
    }

    private void add(Registration registration, String place) {
        claim(servicePlaces, registration.service().id(), place);
        services.put(registration.service().id(), registration);
        registration.checks().forEach(check -> claim(checkPlaces, check.id(), place));
        scripts.admitLocal(registration.checks());
    }

    private void add(CheckDefinition definition, String place) {
        Check check = definition.check();
        claim(checkPlaces, check.id(), place);
        scripts.admitLocal(List.of(check));
        Registration owner = services.get(definition.serviceId());
        if (owner != null) {
            List<Check> checks =
                    Stream.concat(owner.checks().stream(), Stream.of(check)).toList();
            services.put(definition.serviceId(), new Registration(owner.service(), checks));
        } else if (!definition.serviceId().isEmpty()) {
            throw new IllegalArgumentException(
                    "no file defines a service with the id '" + definition.serviceId() + "'");
        } else if (memberChecks.size() == Registration.MAX_CHECKS) {
            throw new IllegalArgumentException(
                    "at most " + Registration.MAX_CHECKS + " checks may be without a service_id");
        } else {
            memberChecks.add(check);
        }
    }

    private static void claim(Map<String, String> places, String id, String place) {
        String first = places.putIfAbsent(id, place);
        if (first != null) {
            throw new IllegalArgumentException(
                    "the id '" + id + "' is already used in " + first + ": give each its own id");
        }
    }
}
