package dev.hearsay.agent;

import dev.hearsay.HearsayException;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports an address that cannot be bound, with the reason and advice. */
final class ListenFailure {
    private static final Logger LOG = LoggerFactory.getLogger(ListenFailure.class);

    private ListenFailure() {}

    /**
     * Starts an optional listener. A default address that is taken costs a warning, so that several agents start on one machine.
     *
     * @return null if the setting is off, or its default address is taken
     * @throws HearsayException if an address that the user named cannot be bound
     */
    static <T> @Nullable T orWarning(AgentSettings settings, Setting setting, String what, Listening<T> listening) {
        if (!settings.has(setting)) {
            return null;
        }
        InetSocketAddress at = settings.address(setting).resolved();
        try {
            return listening.at(at);
        } catch (IOException e) {
            boolean onByDefault =
                    settings.isDefault(setting) || !setting.initial().equals("off");
            String advice = "Choose another address with " + setting.flag()
                    + (onByDefault ? ", or none with " + setting.flag() + "=off." : ".");
            if (!settings.isDefault(setting)) {
                throw of(what, at, e, advice);
            }
            LOG.warn("No {} listener on the default address {}: {}. {}", what, HostPort.of(at), reason(e), advice);
            return null;
        }
    }

    /** Starts a server. */
    interface Listening<T> {
        T at(InetSocketAddress address) throws IOException;
    }

    private static String reason(IOException cause) {
        return String.valueOf(cause.getMessage()).replace(" (Bind failed)", "").toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the exception that ends the start.
     *
     * @param what the listener's name, such as {@code HTTP}
     * @param advice what to do, in one sentence
     */
    static HearsayException of(String what, InetSocketAddress at, IOException cause, String advice) {
        return new HearsayException(
                "Error starting " + what + " listener on " + HostPort.of(at) + ": " + reason(cause) + ". " + advice,
                cause);
    }
}
