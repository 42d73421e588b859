package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.InstanceBody;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.MappedList;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.service.NodeServices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the services of all members. {@link RegistrationRoutes} changes those of this agent. */
record ServiceRoutes(Cluster cluster, RunningAgent agent) {
    private static final String SERVICE = "only services of that name, in any letter case; any of those given";
    private static final String LIMIT = "most instances to show, 1 to 1000000; all by default";

    /** A summary of a service's matching instances. */
    record ServiceSummary(
            @Field("Its name") String name,
            @Field("How many instances pass") long passing,
            @Field("How many have a warning") long warning,
            @Field("How many are critical") long critical,
            @Field("The tags of these instances, sorted") List<String> tags) {
        static ServiceSummary of(String name, List<ServiceInstance> instances) {
            List<String> tags = instances.stream()
                    .flatMap(instance -> instance.service().tags().stream())
                    .distinct()
                    .sorted()
                    .toList();
            return new ServiceSummary(
                    name,
                    count(instances, HealthStatus.PASSING),
                    count(instances, HealthStatus.WARNING),
                    count(instances, HealthStatus.CRITICAL),
                    tags);
        }

        private static long count(List<ServiceInstance> instances, HealthStatus status) {
            return instances.stream()
                    .filter(instance -> instance.status() == status)
                    .count();
        }
    }

    /** Services. */
    record ServiceList(
            @Field("How many services this agent knows") int total,

            @Field("Those with an instance that matches, by name")
            List<ServiceSummary> services) {}

    /** Instances. */
    record InstanceList(
            @Field("How many instances the requested services have")
            int total,

            @Field("How many of them match") int matched,

            @Field("Those that match, by service, member and id, as many as the limit allows")
            List<InstanceBody> instances) {}

    List<Route> routes() {
        return List.of(
                filtered("/v1/services", "All services, with their instances counted by status", this::services)
                        .answers(200, ServiceList.class),
                filtered("/v1/services/{name}", "The instances of one service, with their checks", this::service)
                        .parameter("limit", LIMIT)
                        .answers(200, InstanceList.class),
                filtered("/v1/instances", "The instances of all services, with their checks", this::instances)
                        .repeated("service", SERVICE)
                        .parameter("limit", LIMIT)
                        .answers(200, InstanceList.class),
                filtered("/v1/sd/prometheus", "Instances with a port, for Prometheus's http_sd_configs", this::targets)
                        .repeated("service", SERVICE)
                        .answersList(TargetGroup.class));
    }

    private static Route filtered(String path, String summary, Route.Action action) {
        return Route.of(GET, path, summary, action)
                .repeated("status", "passing, warning or critical; any of those given")
                .repeated("tag", "a tag of the instance, in any letter case; all of those given")
                .repeated("member", "the name of the instance's member; any of those given");
    }

    private void services(Call call) throws IOException, Problem {
        Services services = new StateCall(cluster, call).services();
        Predicate<ServiceInstance> filter = filter(call);
        Function<String, List<ServiceInstance>> finder = finder(call, isLookup(call));
        List<String> names = services.names();
        List<ServiceSummary> summaries = new ArrayList<>();
        for (String name : names) {
            List<ServiceInstance> matching =
                    finder.apply(name).stream().filter(filter).toList();
            if (!matching.isEmpty()) {
                summaries.add(ServiceSummary.of(name, matching));
            }
        }
        call.reply(200, new ServiceList(names.size(), summaries));
    }

    private void service(Call call) throws IOException, Problem {
        String name = call.path("name");
        List<ServiceInstance> all = finder(call, isLookup(call)).apply(name);
        if (all.isEmpty()) {
            throw new Problem(404, "no_such_service", "no member offers a service named '" + name + "'", "name");
        }
        reply(call, all);
    }

    private void instances(Call call) throws IOException, Problem {
        reply(call, requested(call, isLookup(call)));
    }

    private void targets(Call call) throws IOException, Problem {
        if (!agent.hasCatalog()) {
            // Prometheus keeps its targets after an error, and drops them after an empty list.
            throw new Problem(503, "unavailable", "the agent is still joining: try again");
        }
        List<ServiceInstance> targets = requested(call, true).stream()
                .filter(filter(call))
                .filter(instance -> instance.port() != 0)
                .toList();
        call.reply(new MappedList<>(targets, TargetGroup::of));
    }

    private List<ServiceInstance> requested(Call call, boolean lookup) throws Problem {
        Function<String, List<ServiceInstance>> finder = finder(call, lookup);
        Services services = new StateCall(cluster, call).services();
        Set<String> named = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        named.addAll(call.parameters("service"));
        Collection<String> names = named.isEmpty() ? services.names() : named;
        return names.stream().flatMap(name -> finder.apply(name).stream()).toList();
    }

    /** Returns whether the client asks only for instances that it can call. */
    private static boolean isLookup(Call call) {
        List<String> statuses = call.parameters("status");
        return !statuses.isEmpty() && !containsIgnoreCase(statuses, HealthStatus.CRITICAL.text());
    }

    /** A look-up at an agent that is cut off gets the last known instances. Other lists show what the agent sees. */
    private Function<String, List<ServiceInstance>> finder(Call call, boolean lookup) throws Problem {
        Services services = new StateCall(cluster, call).services();
        Predicate<ServiceInstance> wanted = filter(call);
        NodeServices node = cluster.feature(NodeServices.class);
        return name -> lookup ? node.discover(name, wanted) : node.requireKnown(services.allInstances(name), wanted);
    }

    /** Tests names against the parameter {@code service}. */
    static Predicate<String> serviceNames(Call call) {
        List<String> wanted = call.parameters("service");
        return name -> wanted.isEmpty() || containsIgnoreCase(wanted, name);
    }

    private static void reply(Call call, List<ServiceInstance> all) throws IOException, Problem {
        int limit = call.number("limit", Integer.MAX_VALUE, 1, 1_000_000);
        List<ServiceInstance> matching = all.stream().filter(filter(call)).toList();
        List<InstanceBody> shown =
                new MappedList<>(matching.subList(0, Math.min(limit, matching.size())), InstanceBody::of);
        call.reply(200, new InstanceList(all.size(), matching.size(), shown));
    }

    private static Predicate<ServiceInstance> filter(Call call) throws Problem {
        Set<HealthStatus> statuses = EnumSet.noneOf(HealthStatus.class);
        for (String word : call.parameters("status")) {
            statuses.add(status(word));
        }
        List<String> tags = call.parameters("tag");
        List<String> members = call.parameters("member");
        return instance -> (statuses.isEmpty() || statuses.contains(instance.status()))
                && (members.isEmpty() || members.contains(instance.member()))
                && tags.stream()
                        .allMatch(tag -> containsIgnoreCase(instance.service().tags(), tag));
    }

    private static boolean containsIgnoreCase(List<String> texts, String text) {
        return texts.stream().anyMatch(text::equalsIgnoreCase);
    }

    /** Reads the field or parameter {@code status}. */
    static HealthStatus status(String word) throws Problem {
        try {
            return HealthStatus.of(word);
        } catch (IllegalArgumentException e) {
            throw Problem.invalid("status", "must be passing, warning or critical, not '" + word + "'");
        }
    }
}
