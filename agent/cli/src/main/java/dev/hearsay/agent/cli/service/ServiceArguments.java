package dev.hearsay.agent.cli.service;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.agent.service.DefinitionException;
import dev.hearsay.agent.service.ServiceDefinitions;
import dev.hearsay.api.service.Registration;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Turns the flags or files of {@code hearsay services} into definitions. */
final class ServiceArguments {
    private static final List<String> CHECK_TYPES = List.of("-check-http", "-check-tcp", "-check-grpc", "-check-ttl");

    private ServiceArguments() {}

    /**
     * Reads files and folders.
     *
     * @param alternative the flag to suggest for a word that is not a file
     */
    static ConfiguredServices files(List<String> paths, String alternative, PrintStream err) throws UsageException {
        for (String path : paths) {
            if (path.matches("[\\w-]+") && Files.notExists(Path.of(path))) {
                throw new UsageException(path + ": there is no such file; is " + alternative + "=" + path + " meant?");
            }
        }
        try {
            ConfiguredServices read = new ConfigSource(paths, Map.of()).services(err::println);
            if (read.equals(ConfiguredServices.NONE)) {
                throw new UsageException("there is no service in " + String.join(", ", paths)
                        + ": write {\"service\": {\"name\": \"web\", \"port\": 8080}}");
            }
            return read;
        } catch (ConfigException e) {
            throw new UsageException(e);
        }
    }

    /** Reads the flags as the fields of a definition, so that both have the same rules. */
    static ConfiguredServices flags(Map<String, String> flags, List<String> tags, Map<String, String> meta)
            throws UsageException {
        ObjectNode service = JsonNodeFactory.instance.objectNode();
        ObjectNode check = service.objectNode();
        tags.forEach(service.putArray("tags")::add);
        meta.forEach(service.putObject("meta")::put);
        for (Map.Entry<String, String> given : flags.entrySet()) {
            String flag = given.getKey();
            String value = given.getValue();
            switch (flag) {
                case "-name", "-id", "-address" -> service.put(flag.substring(1), value);
                case "-port" -> service.put("port", FlagValues.number(flag, value, 0, 65_535));
                case "-weight" ->
                    service.putObject("weights").put("passing", FlagValues.number(flag, value, 1, 65_535));
                case "-check-ttl", "-check-interval", "-check-timeout", "-deregister-after" -> {
                    FlagValues.duration(flag, value); // In a definition, zero would mean none.
                    check.put(checkField(flag), value);
                }
                default -> check.put(checkField(flag), value);
            }
        }
        if (!check.isEmpty()) {
            if (CHECK_TYPES.stream().filter(flags::containsKey).count() != 1) {
                throw new UsageException("a check needs exactly one of " + String.join(", ", CHECK_TYPES)
                        + ". Use a file for several checks");
            }
            service.set("check", check.has("ttl") || check.has("interval") ? check : check.put("interval", "10s"));
        }
        try {
            Registration registration = ServiceDefinitions.STRICT.service(service);
            return new ConfiguredServices(Map.of(registration.service().id(), registration), List.of());
        } catch (DefinitionException e) {
            throw new UsageException("invalid value for " + flag(e.field()) + ": " + e.rule());
        }
    }

    private static String checkField(String flag) {
        return flag.equals("-deregister-after")
                ? "deregister_critical_service_after"
                : flag.substring("-check-".length());
    }

    private static String flag(String field) {
        return switch (field) {
            case "tags" -> "-tag";
            case "check.deregister_critical_service_after" -> "-deregister-after";
            default -> "-" + field.replace('.', '-');
        };
    }
}
