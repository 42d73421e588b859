package dev.hearsay.agent.http.server;

import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A method and a path, with the action that answers them and their description for OpenAPI. The description is enforced: a
 * parameter or body that it does not declare is refused. A route is built once, and then only read.
 */
public final class Route {
    /** The content type of server-sent events. */
    public static final String EVENT_STREAM = "text/event-stream";
    /** The content type of any bytes. */
    public static final String BYTES = "application/octet-stream";
    /** The content type of text. */
    public static final String TEXT = "text/plain";
    /** The content type of all other answers. */
    public static final String JSON = "application/json";

    private final HttpMethod method;
    private final String path;
    private final List<String> segments;
    private final String summary;
    private Action action;
    private final List<Parameter> parameters = new ArrayList<>();
    private final Map<Integer, List<Answer>> answers = new LinkedHashMap<>();
    private @Nullable Class<? extends Record> body;
    private boolean bodyOptional;
    private boolean takesRaw;
    private boolean streamsBody;
    private boolean open;
    private boolean checked = true;

    /** Replies to a request, or throws a {@code Problem}. Runs on the request's own thread, and may block. */
    @FunctionalInterface
    public interface Action {
        void run(Call call) throws Exception;
    }

    /**
     * A query parameter.
     *
     * @param repeated whether it may occur more than once
     */
    public record Parameter(String name, String text, boolean required, boolean repeated) {}

    /**
     * A possible answer.
     *
     * @param type the content type
     * @param schema the record, if it is JSON
     * @param list whether the answer is an array of such records
     */
    public record Answer(String type, @Nullable Class<? extends Record> schema, boolean list) {}

    private Route(HttpMethod method, String path, String summary, Action action) {
        this.method = method;
        this.path = path;
        this.segments = List.of(path.split("/", -1));
        this.summary = summary;
        this.action = action;
    }

    /**
     * Makes a route.
     *
     * @param path a part in braces is a parameter
     * @param summary one line for the OpenAPI document
     */
    public static Route of(HttpMethod method, String path, String summary, Action action) {
        return new Route(method, path, summary, action);
    }

    /** Declares an optional parameter. */
    public Route parameter(String name, String text) {
        parameters.add(new Parameter(name, text, false, false));
        return this;
    }

    /** Declares a required parameter. */
    public Route required(String name, String text) {
        parameters.add(new Parameter(name, text, true, false));
        return this;
    }

    /** Declares a parameter that may be repeated. */
    public Route repeated(String name, String text) {
        parameters.add(new Parameter(name, text, false, true));
        return this;
    }

    /** Requires a JSON body of this form. */
    public Route takes(Class<? extends Record> form) {
        body = form;
        return this;
    }

    /** Accepts a JSON body of this form. A missing body counts as an empty object. */
    public Route mayTake(Class<? extends Record> form) {
        bodyOptional = true;
        return takes(form);
    }

    /** Requires a value: as text or bytes with the parameter {@code ttl}, or in JSON of this form. */
    public Route takesValue(Class<? extends Record> form) {
        takesRaw = true;
        return takes(form).parameter("ttl", "for how long, as 10m or 1h30m, if the body is the value itself");
    }

    /** Requires a body of any type and length, which the action reads itself. */
    public Route takesStream() {
        streamsBody = true;
        return this;
    }

    /** Declares an answer with this status and record. */
    public Route answers(int status, Class<? extends Record> form) {
        return answers(status, "application/json", form);
    }

    /** Declares a 200 with an array of these records. */
    public Route answersList(Class<? extends Record> form) {
        return answers(200, new Answer(JSON, form, true));
    }

    /** Declares a 200 with this content type. */
    public Route answers(String type) {
        return answers(200, type, null);
    }

    /** Declares a 200 with the raw value, as bytes or text. */
    public Route answersRaw() {
        return answers(BYTES).answers(TEXT);
    }

    /** Declares 200 for yes and 503 for no, each as text or in this form. */
    public Route answersWhether(Class<? extends Record> form) {
        for (int status : new int[] {200, 503}) {
            answers(status, TEXT, null).answers(status, form);
        }
        return this;
    }

    /** Runs a check before the action. The check refuses the request by throwing. */
    public Route guarded(Action check) {
        Action guarded = action;
        action = call -> {
            check.run(call);
            guarded.run(call);
        };
        return this;
    }

    /** Admits clients without the token. The answer must hold no secret. */
    public Route open() {
        open = true;
        return this;
    }

    /** Ignores parameters and a body, instead of refusing them. */
    Route unchecked() {
        checked = false;
        return this;
    }

    boolean isChecked() {
        return checked;
    }

    /** Returns whether a path with these segments is this route's. A name in braces matches any segment that is not empty. */
    boolean matches(String[] asked) {
        boolean matches = asked.length == segments.size();
        for (int i = 0; matches && i < asked.length; i++) {
            matches = segments.get(i).startsWith("{")
                    ? !asked[i].isEmpty()
                    : segments.get(i).equals(asked[i]);
        }
        return matches;
    }

    /** Returns the index of the segment that has this name in braces. */
    int segment(String name) {
        return segments.indexOf("{" + name + "}");
    }

    private Route answers(int status, String type, @Nullable Class<? extends Record> form) {
        return answers(status, new Answer(type, form, false));
    }

    private Route answers(int status, Answer answer) {
        answers.computeIfAbsent(status, none -> new ArrayList<>()).add(answer);
        return this;
    }

    public HttpMethod method() {
        return method;
    }

    public String path() {
        return path;
    }

    public String summary() {
        return summary;
    }

    public Action action() {
        return action;
    }

    public List<Parameter> parameters() {
        return parameters;
    }

    /** Returns the possible answers by status. */
    public Map<Integer, List<Answer>> answers() {
        return answers;
    }

    public @Nullable Class<? extends Record> body() {
        return body;
    }

    public boolean isOpen() {
        return open;
    }

    /** Returns whether the body may be a raw value. */
    public boolean takesRaw() {
        return takesRaw;
    }

    /** Returns whether the action reads the body itself. */
    public boolean streamsBody() {
        return streamsBody;
    }

    public boolean bodyOptional() {
        return bodyOptional;
    }

    /** Returns whether its only answer is a stream of events. */
    public boolean streams() {
        return answers.values().stream()
                .flatMap(List::stream)
                .allMatch(a -> a.type().equals(EVENT_STREAM));
    }
}
