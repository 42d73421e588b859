package dev.hearsay.agent.cli.output;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.SocketException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Prints the items of an agent's stream, until the agent, the user or the reader of the output has gone. */
public record StreamPrinter(PrintStream out, PrintStream err) {
    /**
     * Runs until the end; returns the exit code.
     *
     * @param agent a client that has requested a stream or a monitor
     * @param show writes an item
     * @param ended what to say when the agent hangs up
     */
    public int run(RpcClient agent, Consumer<RpcMap> show, String ended) throws IOException, RpcException {
        return runWhile(
                agent,
                item -> {
                    show.accept(item);
                    return true;
                },
                ended);
    }

    /** Runs like {@link #run}, but ends with 0 once {@code show} returns false. */
    public int runWhile(RpcClient agent, Predicate<RpcMap> show, String ended) throws IOException, RpcException {
        // Closing the connection ends the wait for the next item, and frees its place at the agent.
        ReaderWatch reader = out instanceof StandardOutput standard ? standard.whenUnread(agent::close) : null;
        try {
            while (!out.checkError()) {
                if (!show.test(agent.next())) {
                    return 0;
                }
            }
            return 1;
        } catch (EOFException e) {
            err.println(ended);
            return 1;
        } catch (SocketException e) {
            if (reader != null && reader.gone()) {
                return 1;
            }
            throw e;
        }
    }
}
