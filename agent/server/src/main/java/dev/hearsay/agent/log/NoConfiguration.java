package dev.hearsay.agent.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;

/**
 * Keeps logback from its search for configuration files, which costs time at each start; {@link AgentLog} sets it up. A
 * program that has the agent on its class path and brings a {@code logback.xml} of its own keeps that. Any other
 * such program logs to the standard error stream.
 */
public final class NoConfiguration extends ContextAwareBase implements Configurator {

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (NoConfiguration.class.getResource("/logback.xml") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        String command = System.getProperty("sun.java.command", "dev.hearsay.");
        if (!command.startsWith("dev.hearsay.") && !(command + " ").contains(".jar ")) {
            if (System.getProperty("logback.configurationFile") != null) {
                return ExecutionStatus.INVOKE_NEXT_IF_ANY;
            }
            StandardError.attachTo(context);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** A class of its own, so that Hearsay's commands do not load these parts of logback. */
    private static final class StandardError {
        private StandardError() {}

        static void attachTo(LoggerContext context) {
            PatternLayoutEncoder encoder = new PatternLayoutEncoder();
            encoder.setContext(context);
            encoder.setPattern("%d{HH:mm:ss} %-5level %msg%n");
            encoder.start();
            ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
            appender.setContext(context);
            appender.setTarget("System.err");
            appender.setEncoder(encoder);
            appender.start();
            Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
            root.setLevel(Level.INFO);
            root.addAppender(appender);
        }
    }
}
