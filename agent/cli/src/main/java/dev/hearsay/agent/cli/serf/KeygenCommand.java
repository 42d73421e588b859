package dev.hearsay.agent.cli.serf;

import dev.hearsay.agent.cli.command.CliCommand;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.Base64;
import picocli.CommandLine.Command;

/** {@code hearsay keygen}. */
@Command(
        name = "keygen",
        customSynopsis = "hearsay keygen",
        description = {"", "Prints a random AES-256 key in Base64, for use as all members' key, or as a token.", ""})
public final class KeygenCommand extends CliCommand {
    private static final int KEY_BYTES = 32;

    public KeygenCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    public Integer call() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        out.println(Base64.getEncoder().encodeToString(key));
        return 0;
    }
}
