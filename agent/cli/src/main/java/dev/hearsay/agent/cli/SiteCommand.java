package dev.hearsay.agent.cli;

import dev.hearsay.agent.Browser;
import dev.hearsay.agent.Signals;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.CliCommand;
import dev.hearsay.agent.http.LabServer;
import dev.hearsay.agent.http.server.Dispatcher;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.web.Site;
import dev.hearsay.web.SiteExport;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Serves the site, or exports it as files. Subclasses choose the page at which it starts. */
abstract class SiteCommand extends CliCommand {
    /** The default port, one above that of an agent's HTTP. */
    static final int PORT = 7475;

    private static final String LOOPBACK = "127.0.0.1";

    @Option(
            names = "-http-addr",
            paramLabel = "HOST:PORT",
            description = "Where to serve it. Default: 127.0.0.1:7475, or another port if that one is taken.")
    private @Nullable String address;

    @Option(names = "-no-open", description = "Prints the addresses and opens no browser.")
    private boolean silent;

    @Option(
            names = "-export",
            paramLabel = "DIR",
            description = "Writes all files to a new or empty directory instead, for any web server, below any path.")
    private @Nullable String folder;

    @Option(names = "-force", description = "With -export: writes to a directory that is not empty, too.")
    private boolean force;

    private final Site site;

    SiteCommand(PrintStream out, PrintStream err, Site site) {
        super(out, err);
        this.site = site;
    }

    /** Prints where to start reading, given the URL of the site's root. */
    abstract void printAddresses(String root);

    @Override
    public Integer call() throws Exception {
        if (folder != null && (address != null || silent)) {
            throw new UsageException("-export serves nothing: it excludes -http-addr and -no-open");
        }
        if (folder == null && force) {
            throw new UsageException("-force goes with -export only");
        }
        return folder == null ? serve() : export(folder);
    }

    private int export(String to) throws UsageException {
        Path target;
        try {
            target = Path.of(to);
        } catch (InvalidPathException e) {
            throw UsageException.invalid("-export", to, e.getReason());
        }
        try {
            SiteExport written = SiteExport.write(site, target, force);
            out.println(String.format(
                    Locale.ROOT,
                    "%d files, %d KB (%d KB compressed), are in %s.",
                    written.files(),
                    kilobytes(written.bytes()),
                    kilobytes(written.compressedBytes()),
                    target));
            out.println(
                    "Begin at index.html; lab.html is the lab. They need a web server: a browser does not run them from files.");
            return 0;
        } catch (IOException e) {
            String hint = force ? "" : "; name a new or an empty directory, or add -force";
            err.println("Error: cannot export: " + e.getMessage() + hint);
            return 1;
        }
    }

    private static long kilobytes(long bytes) {
        return (bytes + 1023) / 1024;
    }

    private int serve() throws UsageException, InterruptedException {
        try (Dispatcher server = start()) {
            String root = "http://" + HostPort.of(server.address()) + "/";
            printAddresses(root);
            CountDownLatch ended = new CountDownLatch(1);
            Signals.listen(name -> ended.countDown());
            boolean shown = !silent && Browser.here().open(URI.create(root));
            out.println((shown ? "It opens in your browser. " : "") + "Ctrl-C ends it.");
            out.flush();
            ended.await();
            return 0;
        } catch (IOException e) {
            err.println("Error: cannot serve at " + (address == null ? LOOPBACK : address) + ": " + e.getMessage()
                    + ". Choose another address with -http-addr.");
            return 1;
        }
    }

    private Dispatcher start() throws UsageException, IOException {
        if (address != null) {
            return LabServer.start(site, FlagValues.resolved("-http-addr", address, PORT));
        }
        try {
            return LabServer.start(site, new HostPort(LOOPBACK, PORT).resolved());
        } catch (IOException e) {
            // Any port will do, because the address is printed and opened.
            return LabServer.start(site, new HostPort(LOOPBACK, 0).resolved());
        }
    }
}
