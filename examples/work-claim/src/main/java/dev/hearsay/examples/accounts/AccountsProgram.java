package dev.hearsay.examples.accounts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.entity.Entities;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A member of the accounts service, which reads deposits from standard input. */
@Command(
        name = "accounts",
        sortOptions = false,
        description = "Serves a share of the accounts. Type a deposit, such as: alice 10")
public final class AccountsProgram implements Callable<Integer> {
    @Option(names = "--database", required = true, paramLabel = "URL", description = "PostgreSQL's JDBC URL.")
    private String url = "";

    @Option(names = "--port", description = "The port on 127.0.0.1. Default: ${DEFAULT-VALUE}.")
    private int port = 7946;

    @Option(names = "--join", paramLabel = "HOST[:PORT]", description = "A seed; may be given several times.")
    private List<String> seeds = List.of();

    @SuppressWarnings("UnusedVariable") // The library reads it.
    @Option(names = "--help", usageHelp = true, description = "Shows this.")
    private boolean help;

    private AccountsProgram() {}

    /** Runs the program. */
    public static void main(String[] args) {
        CommandLine line = new CommandLine(new AccountsProgram());
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            System.err.println("accounts: " + failure.getMessage());
            return 1;
        });
        System.exit(line.execute(args));
    }

    /** Runs until the input ends; returns the exit code. */
    @Override
    public Integer call() throws SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            Database database = new Database(pool);
            database.createTable();
            serve(database);
        }
        return 0;
    }

    private void serve(Database database) {
        try (Cluster cluster = Hearsay.builder()
                .name("accounts-" + port)
                .bind("127.0.0.1", port)
                .seeds(seeds.toArray(String[]::new))
                .open()) {
            Entities<Account> accounts = Account.entities(cluster, database);
            System.out.println("ready for deposits");
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEach(line -> System.out.println(deposit(accounts, line)));
        }
    }

    private static String deposit(Entities<Account> accounts, String line) {
        String[] words = line.strip().split("\\s+", -1);
        if (words.length != 2 || !words[1].matches("\\d{1,18}")) {
            return "write an account and a whole amount, such as: alice 10";
        }
        try {
            return words[0] + " has "
                    + accounts.request(words[0], Account.DEPOSIT, Long.valueOf(words[1]))
                            .join();
        } catch (CompletionException | IllegalArgumentException e) {
            return "not acknowledged: " + e.getMessage();
        }
    }
}
