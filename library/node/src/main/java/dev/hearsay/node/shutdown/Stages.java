package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.Stage;
import java.util.function.Consumer;

/**
 * The table of a shutdown: what each stage does, and by which second it ends.
 *
 * <p>The seconds are the deadlines of the default 25 s without a drain period, which the {@link Plan} scales to other
 * times. A stage can therefore use what earlier stages have left over, but never what later ones need. Work has the 10 s
 * of a request's default timeout, and partitions the 20 s of their default {@code leaveTimeout}.
 */
final class Stages {
    /** @param plain what a plain close does instead of {@code graceful} */
    record Row(int second, Consumer<Steps> graceful, Consumer<Steps> plain) {}

    private Stages() {}

    static Row of(Stage stage) {
        return switch (stage) {
            case DRAIN -> new Row(0, Steps::drain, Steps::warnLinks);
            case STOP_SERVERS -> always(10, Steps::stopServers);
            case FINISH_WORK -> new Row(10, Steps::finishWork, Steps::refuseWork);
            case MOVE_PARTITIONS -> always(20, Steps::movePartitions);
            case FINISH_LISTENERS -> new Row(21, Steps::finishListeners, Steps::finishOwnCalls);
            case AWAIT_FRAMEWORK -> always(22, Steps::awaitFramework);
            case LAST_WRITES -> new Row(22, Steps::writeLast, Steps::letFeaturesWrite);
            case HAND_OFF -> always(24, Steps::handOff);
            case REPORT -> always(24, Steps::report);
            case GOODBYE -> new Row(25, Steps::awaitGoodbye, steps -> {});
            case GONE -> always(25, Steps::depart);
            case CLOSE -> new Row(25, Steps::closeAfterLeave, Steps::closeInTime);
        };
    }

    private static Row always(int second, Consumer<Steps> action) {
        return new Row(second, action, action);
    }
}
