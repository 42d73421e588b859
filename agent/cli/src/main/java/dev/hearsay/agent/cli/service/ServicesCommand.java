package dev.hearsay.agent.cli.service;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.SharedCommand;
import dev.hearsay.agent.cli.output.StreamPrinter;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.ServiceClient;
import dev.hearsay.agent.service.CheckDefinition;
import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Services;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code hearsay services}, after Consul's commands {@code services} and {@code maint}. */
@Command(
        name = "services",
        sortOptions = false,
        customSynopsis = {
            "hearsay services [list] [options] [NAME]",
            "   or: hearsay services watch [options] [NAME]",
            "   or: hearsay services register [options] -name=NAME | FILE...",
            "   or: hearsay services deregister [options] -id=ID | FILE...",
            "   or: hearsay services maintenance [options] -enable|-disable [-id=ID]",
            "   or: hearsay services report [options] CHECK passing|warning|critical [OUTPUT]"
        },
        description = {
            "",
            "Lists the services of the cluster, or the instances of one with the checks that do not pass. watch prints each "
                    + "instance, and a line whenever one changes.",
            "",
            "The other subcommands change this agent's services. A FILE is a configuration file or folder with services in "
                    + "Consul's form. maintenance makes a service critical, or without -id the whole member. report sets the "
                    + "status of a TTL check.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay services register -name=web -port=8080 -check-http=http://localhost:8080/health",
            "  hearsay services web",
            "  hearsay services maintenance -enable -id=web -reason=upgrade",
            "  hearsay services deregister -id=web",
            "",
            "list NAME exits with 1 if it finds no instance."
        })
public final class ServicesCommand extends SharedCommand {
    private static final List<Verb> VERBS = List.of(
            Verb.of("list", "[NAME]", "listing services"),
            Verb.of("watch", "[NAME]", "watching services"),
            Verb.of("register", "[FILE...]", "registering"),
            Verb.of("deregister", "[FILE...]", "deregistering"),
            Verb.of("maintenance", "", "changing maintenance"),
            Verb.of("report", "CHECK STATUS [OUTPUT]", "reporting"));

    @Option(names = "-passing", order = 11, description = "With list: only instances whose checks all pass.")
    private boolean passingFlag;

    @Option(
            names = "-tag",
            order = 12,
            paramLabel = "TAG",
            description = "With list: only instances with this tag. With register: a tag. May be repeated.")
    private final List<String> tagFlag = new ArrayList<>();

    @Option(
            names = "-name",
            order = 13,
            paramLabel = "NAME",
            description = "With register: the name that clients look up.")
    private String nameFlag = "";

    @Option(
            names = "-id",
            order = 14,
            paramLabel = "ID",
            description =
                    "With register, deregister and maintenance: the id of the service on this agent. register defaults to the name.")
    private String idFlag = "";

    @Option(
            names = "-address",
            order = 15,
            paramLabel = "HOST",
            description = "With register: where it listens. Default: the member's address.")
    private String addressFlag = "";

    @Option(names = "-port", order = 16, paramLabel = "PORT", description = "With register: its port.")
    private String portFlag = "";

    @Option(
            names = "-meta",
            order = 17,
            paramLabel = "KEY=VALUE",
            description = "With register: metadata. May be repeated.")
    private final List<String> metaFlag = new ArrayList<>();

    @Option(
            names = "-weight",
            order = 18,
            paramLabel = "N",
            description = "With register: its share of the calls while it passes. Default: 1.")
    private String weightFlag = "";

    @Option(
            names = "-check-http",
            order = 19,
            paramLabel = "URL",
            description = "With register: checks that a GET answers with 2xx.")
    private String checkHttpFlag = "";

    @Option(
            names = "-check-tcp",
            order = 20,
            paramLabel = "HOST:PORT",
            description = "With register: checks that a connection is accepted.")
    private String checkTcpFlag = "";

    @Option(
            names = "-check-grpc",
            order = 21,
            paramLabel = "HOST:PORT",
            description = "With register: asks the gRPC health service.")
    private String checkGrpcFlag = "";

    @Option(
            names = "-check-ttl",
            order = 22,
            paramLabel = "TIME",
            description = "With register: expects a report for the check service:ID this often.")
    private String checkTtlFlag = "";

    @Option(
            names = "-check-interval",
            order = 23,
            paramLabel = "TIME",
            description = "How often the check runs. Default: 10s.")
    private String checkIntervalFlag = "";

    @Option(
            names = "-check-timeout",
            order = 24,
            paramLabel = "TIME",
            description = "How long the check may take. Default: 10s.")
    private String checkTimeoutFlag = "";

    @Option(
            names = "-deregister-after",
            order = 25,
            paramLabel = "TIME",
            description = "Deregisters the service when its check has been critical for this long; at least 1m.")
    private String deregisterAfterFlag = "";

    @Option(names = "-enable", order = 26, description = "With maintenance: begins it.")
    private boolean enableFlag;

    @Option(names = "-disable", order = 27, description = "With maintenance: ends it.")
    private boolean disableFlag;

    @Option(names = "-reason", order = 28, paramLabel = "TEXT", description = "With maintenance -enable: the reason.")
    private String reasonFlag = "";

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "list|watch|register|deregister|maintenance|report",
            description = "What to do. Default: list.")
    private final List<String> words = new ArrayList<>();

    @Spec
    private @Nullable CommandSpec spec;

    private ConfiguredServices definitions = ConfiguredServices.NONE;

    public ServicesCommand(PrintStream out, PrintStream err) {
        super("services", VERBS, out, err);
    }

    @Override
    protected void check() throws UsageException {
        choose(words, "list");
        refuseEmptyValues();
        Map<String, String> flags = registerFlags();
        for (String flag : flags.keySet()) {
            only(flag, true, "register");
        }
        only("-meta", !metaFlag.isEmpty(), "register");
        only("-tag", !tagFlag.isEmpty(), "list", "register");
        only("-id", !idFlag.isEmpty(), "register", "deregister", "maintenance");
        only("-passing", passingFlag, "list");
        only("-enable", enableFlag, "maintenance");
        only("-disable", disableFlag, "maintenance");
        if (verb().equals("maintenance") && enableFlag == disableFlag) {
            throw new UsageException("either -enable or -disable must be given");
        }
        if (!reasonFlag.isEmpty() && !enableFlag) {
            throw new UsageException("-reason belongs to 'services maintenance -enable'");
        }
        if (verb().equals("register") || verb().equals("deregister")) {
            readDefinitions(flags);
        }
    }

    /** An unset shell variable must not drop a check, or put the whole member into maintenance. */
    private void refuseEmptyValues() throws UsageException {
        if (spec == null) {
            return; // PlainArguments leaves empty values to picocli.
        }
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            String flag = option.shortestName();
            if ((flag.equals("-id") || flag.equals("-port") || flag.startsWith("-check-"))
                    && option.stringValues().contains("")) {
                throw new UsageException(flag + " is empty: give it a value, or leave it out");
            }
        }
    }

    /** Returns the given single-valued flags that belong only to register. */
    private Map<String, String> registerFlags() {
        Map<String, String> flags = new LinkedHashMap<>();
        flags.put("-name", nameFlag);
        flags.put("-address", addressFlag);
        flags.put("-port", portFlag);
        flags.put("-weight", weightFlag);
        flags.put("-check-http", checkHttpFlag);
        flags.put("-check-tcp", checkTcpFlag);
        flags.put("-check-grpc", checkGrpcFlag);
        flags.put("-check-ttl", checkTtlFlag);
        flags.put("-check-interval", checkIntervalFlag);
        flags.put("-check-timeout", checkTimeoutFlag);
        flags.put("-deregister-after", deregisterAfterFlag);
        flags.values().removeAll(List.of(""));
        return flags;
    }

    private void readDefinitions(Map<String, String> flags) throws UsageException {
        boolean registering = verb().equals("register");
        String needed = registering ? "-name" : "-id";
        if (!args().isEmpty()) {
            if (!flags.isEmpty() || !idFlag.isEmpty() || !tagFlag.isEmpty() || !metaFlag.isEmpty()) {
                throw new UsageException("describe the service either with flags or in files");
            }
            definitions = ServiceArguments.files(args(), needed, err);
        } else if ((registering ? nameFlag : idFlag).isEmpty()) {
            throw new UsageException(needed + " or a file must be given");
        } else if (registering) {
            flags.put("-id", idFlag);
            definitions = ServiceArguments.flags(flags, tagFlag, FlagValues.pairs("-meta", metaFlag));
        }
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        ServiceClient services = agent.services();
        return switch (verb()) {
            case "list" -> list(services);
            case "watch" -> {
                services.watch(arg(0));
                yield new StreamPrinter(out, err)
                        .run(
                                agent,
                                new ServicePrinter(out, json)::change,
                                "The agent ended the watch: it has exited or crashed.");
            }
            case "register" -> register(services);
            case "deregister" -> deregister(services);
            case "maintenance" -> maintenance(services);
            default -> {
                services.report(arg(0), arg(1), arg(2));
                yield done("Check '" + arg(0) + "' is " + arg(1).toLowerCase(Locale.ROOT));
            }
        };
    }

    private int list(ServiceClient services) throws IOException, RpcException {
        ServiceListPrinter printer = new ServiceListPrinter(out, json, arg(0).isEmpty());
        AtomicBoolean exists = new AtomicBoolean();
        services.eachInstance(arg(0), instance -> {
            exists.set(true);
            if ((!passingFlag || instance.text("Status").equals("passing"))
                    && tagFlag.stream()
                            .allMatch(tag -> instance.texts("Tags").stream().anyMatch(tag::equalsIgnoreCase))) {
                printer.add(instance);
            }
        });
        printer.finish();
        return printer.isEmpty() && !arg(0).isEmpty()
                ? missing("There is no " + (exists.get() ? "such instance of " : "") + "service '"
                        + ValueText.cell(arg(0)) + "'")
                : 0;
    }

    private int register(ServiceClient services) throws IOException, RpcException {
        for (Registration registration : definitions.services().values()) {
            services.register(registration);
            progress("Registered service: " + registration.service().id());
        }
        for (Check check : definitions.memberChecks()) {
            services.addCheck(new CheckDefinition(Services.WHOLE_MEMBER, check));
            progress("Registered check: " + check.id());
        }
        return finished();
    }

    private int deregister(ServiceClient services) throws IOException, RpcException {
        for (String id : idFlag.isEmpty() ? definitions.services().keySet() : Set.of(idFlag)) {
            services.deregister(id);
            progress("Deregistered service: " + id);
        }
        for (Check check : definitions.memberChecks()) {
            services.removeCheck(check.id());
            progress("Deregistered check: " + check.id());
        }
        return finished();
    }

    /** Each step is shown at once, because a later one may fail. */
    private void progress(String line) {
        if (!json) {
            out.println(line);
        }
    }

    private int finished() {
        return json ? done("") : 0;
    }

    private int maintenance(ServiceClient services) throws IOException, RpcException {
        if (enableFlag) {
            services.beginMaintenance(idFlag, reasonFlag);
        } else {
            services.endMaintenance(idFlag);
        }
        return done("Maintenance is " + (enableFlag ? "enabled" : "disabled") + " for "
                + (idFlag.isEmpty() ? "this member" : "service '" + idFlag + "'"));
    }
}
