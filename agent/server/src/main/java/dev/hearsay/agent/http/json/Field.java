package dev.hearsay.agent.http.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What a component of a body means, for the OpenAPI document, and whether it may be absent. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Field {
    /** One line. */
    String value();

    /** Whether it may be absent, in which case it is null, zero or false. */
    boolean optional() default false;
}
