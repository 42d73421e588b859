package dev.hearsay.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean's method that hears what happens in the cluster. The type of its one parameter says what: {@link dev.hearsay.api.MemberEvent},
 * {@link dev.hearsay.api.UserEvent}, {@link dev.hearsay.api.IncomingQuery}, {@link dev.hearsay.api.StateChange},
 * {@link dev.hearsay.api.topic.TopicMessage} or {@link dev.hearsay.api.message.Request}.
 *
 * <p>The method returns {@code void}. For a query it may instead return the answer as {@code String} or {@code byte[]}, or null for no
 * answer. For a request it returns the reply, which {@link HearsayCodecs} converts, as it does payloads. Any result may come in a
 * {@code Future}, {@code CompletionStage} or {@code Mono}. Any other signature fails the start.
 *
 * <p>A method that takes a {@link dev.hearsay.api.topic.Gap} is called in place of the events that another listener of its bean has missed.
 * Its names select those listeners. A gap that comes from no topic has this member as its publisher, and session 0.
 *
 * <p>Each method is a {@linkplain dev.hearsay.api.Cluster#listen listener} of its own: calls come one at a time, in order, and may block.
 * Exceptions are logged. Requests and different topics may run at once, and an exception fails its request. To decline a request, throw a
 * {@link dev.hearsay.api.message.Refusal}. What happens while beans are built is delivered when they are ready.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface HearsayListener {
    /** The names of the members, user events, queries or collections to hear of; all if empty. Topics and requests need names. Placeholders are resolved. */
    String[] value() default {};
}
