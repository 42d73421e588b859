package dev.hearsay.agent;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/** A test that meets the real Serf. Where {@code serf} is not installed it is skipped, and the build says so loudly. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf("dev.hearsay.agent.AgentProcess#serfInstalledOrMissed")
public @interface NeedsSerf {}
