package dev.hearsay.spring;

import java.util.Optional;
import org.springframework.core.env.Environment;

/** Turns ShedLock's names into those of leases, which belong to the application unless a namespace shares them. Immutable. */
final class LockNames {
    private static final String NAMESPACE = "hearsay.jobs.namespace";

    private final String prefix;
    private final boolean hasFormerNames;

    LockNames(String namespace, Environment environment) {
        InvalidPropertyException.requireResolved(NAMESPACE, namespace);
        String application = environment.getProperty("spring.application.name", "application");
        this.hasFormerNames = namespace.isBlank();
        boolean chosen = !hasFormerNames || environment.containsProperty(NAMESPACE);
        this.prefix = "shedlock." + (chosen ? namespace : application).strip() + ":";
    }

    String of(String task) {
        return prefix + task;
    }

    /** Returns the name under which releases up to 0.10.0 may have stored the cooldown of a task without a namespace. */
    Optional<String> formerCooldown(String task) {
        return hasFormerNames ? Optional.of("shedlock:" + task) : Optional.empty();
    }
}
