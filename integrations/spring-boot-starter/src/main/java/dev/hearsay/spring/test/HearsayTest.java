package dev.hearsay.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts instances of an application in this JVM, as one cluster on loopback. They start before the first test of the class and stop
 * after the last. Tests and their lifecycle methods get them as a parameter of type {@link Applications}.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ApplicationsExtension.class)
public @interface HearsayTest {
    /** The application's main class, or a configuration class that enables auto-configuration. */
    Class<?> value();

    /** How many instances to start; 0 or more. */
    int instances() default 2;

    /** Properties of all instances, as {@code name=value}. They override the application's files. */
    String[] properties() default {};
}
