package dev.hearsay.spring;

import dev.hearsay.Hearsay;

/** A bean that changes the member's settings. Customizers run in their {@code @Order}, after the properties are applied. */
@FunctionalInterface
public interface HearsayCustomizer {
    /** Changes the builder, without starting it. An exception ends the application's start. */
    void customize(Hearsay.Builder builder);
}
