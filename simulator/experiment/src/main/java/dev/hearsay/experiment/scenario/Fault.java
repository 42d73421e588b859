package dev.hearsay.experiment.scenario;

import dev.hearsay.sim.Network;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Something that happens to the cluster.
 *
 * @param line where it stands in the file, from 1; 0 if a variation put it there
 * @param when it happens
 * @param action what happens
 * @param text a description for people
 */
public record Fault(int line, When when, Action action, String text) {

    /**
     * When a fault happens.
     *
     * @param at virtual time since the start
     * @param lasting how long until it is undone; zero for never
     * @param every the time from one beginning to the next, if it happens several times
     * @param times how often
     */
    public record When(Duration at, Duration lasting, Duration every, int times) {
        /** Returns whether it is undone. */
        public boolean ends() {
            return !lasting.isZero();
        }

        /** Returns when each of its repetitions begins. */
        public List<Duration> beginnings() {
            return Stream.iterate(at, every::plus).limit(times).toList();
        }

        /** Returns when its last repetition ends, or begins if it is never undone. */
        public Duration last() {
            return at.plus(every.multipliedBy(times - 1L)).plus(lasting);
        }
    }

    /** What happens. */
    public sealed interface Action {
        /** Returns whether the cluster is whole again when the action is not undone. */
        default boolean heals() {
            return !(this instanceof Disruptive);
        }

        /** Returns whether it ends processes, which others then should notice. */
        default boolean kills() {
            return this instanceof Fatal;
        }

        /** Returns whether only a scenario that runs the library can do it. */
        default boolean needsLibrary() {
            return false;
        }

        /** Returns how long it goes on after it is undone, in a cluster of that many members. */
        default Duration aftermath(int members) {
            return Duration.ZERO;
        }
    }

    /** An action on the applications, disks or wall clocks of machines. Scenarios with one run the library. */
    public sealed interface LibraryAction extends Action {
        @Override
        default boolean needsLibrary() {
            return true;
        }
    }

    /** Marks an action that keeps the cluster from being whole until it is undone. */
    sealed interface Disruptive {}

    /** Marks an action that always ends processes without a goodbye. */
    sealed interface Fatal {}

    /** Ends processes; undone, they start again. */
    public record Crash(MemberSelector who) implements Action, Fatal {}

    /** Machines lose their power; undone, their processes start again. */
    public record PowerOff(MemberSelector who) implements Action, Fatal {}

    /** Starts processes that are down, and has them join through a member that runs. */
    public record Restart(MemberSelector who, boolean elsewhere) implements Action {}

    /** Processes say goodbye and stop; undone, they start again. */
    public record Leave(MemberSelector who) implements Action {}

    /** Processes stand still. */
    public record Pause(MemberSelector who) implements Action, Disruptive {}

    /** Nothing gets in or out of processes, while their timers run. */
    public record Block(MemberSelector who) implements Action, Disruptive {}

    /** Nothing gets from one side to the other, in either direction. */
    public record Partition(MemberSelector one, MemberSelector other) implements Action, Disruptive {}

    /** Nothing gets from some to others; the other direction works. */
    public record Cut(MemberSelector from, MemberSelector to) implements Action, Disruptive {}

    /** Machines lose that share of what comes in, and of what goes out. */
    public record Degrade(MemberSelector who, double in, double out) implements Action, Disruptive {}

    /** Something on the way breaks all held streams. */
    public record BreakStreams(MemberSelector who) implements Action {}

    /** The sidecars of these members die. Their processes run on. */
    public record KillProxy(MemberSelector who) implements Action, Disruptive {}

    /** Each input takes processes that long. */
    public record Slow(MemberSelector who, Duration input) implements Action, Disruptive {}

    /** Clocks run faster by that many millionths, or slower. */
    public record Drift(MemberSelector who, double ppm) implements Action {}

    /** Members restart with a wrong key, each when the one before is ready. The end of the fault rolls that back. */
    public record WrongKeyRollout(MemberSelector who) implements LibraryAction, Fatal {}

    /** The network changes. */
    public record ChangeNetwork(UnaryOperator<Network> change) implements Action {}

    /** Processes stop and start again, in groups, in the order of their names: a deploy, perhaps onto new machines. */
    public record RollingRestart(
            MemberSelector who, Duration every, Duration down, boolean leave, int atOnce, boolean replace)
            implements Action {
        @Override
        public boolean needsLibrary() {
            return atOnce > 1 || replace;
        }

        @Override
        public boolean kills() {
            return !leave;
        }
    }

    /** Processes end and start again, at random moments, each time another one. */
    public record Churn(MemberSelector who, double perMinute, Duration down) implements Action, Fatal {}

    /** Processes stand still now and then, at random moments, each for a random time: garbage collection. */
    public record Pauses(MemberSelector who, Duration every, Duration shortest, Duration longest) implements Action {}

    /** Two machines cannot reach each other. All others reach both. */
    public record CutLink(MemberSelector one, MemberSelector other) implements Action, Disruptive {}

    /** Processes stop at once. Undone, they start in random order, {@code first} before the others, {@code empty} on new machines. */
    public record FullRestart(
            MemberSelector who, boolean leave, Duration apart, MemberSelector first, MemberSelector empty)
            implements LibraryAction {
        @Override
        public boolean kills() {
            return !leave;
        }

        @Override
        public Duration aftermath(int members) {
            return apart.multipliedBy(members - 1L);
        }
    }

    /** Exactly the first {@code to} machines run a process. Undone, those that it stopped start again. */
    public record Scale(int to, boolean leave, boolean replace) implements LibraryAction {
        @Override
        public boolean kills() {
            return !leave;
        }
    }

    /** Machines are lost with their disks. Undone, their processes start on new ones. */
    public record Replace(MemberSelector who) implements LibraryAction, Fatal {}

    /** Processes are killed, and their stores are replaced with copies from an earlier time. Undone, they start again. */
    public record Restore(MemberSelector who, Duration copiedAt) implements LibraryAction, Fatal {}

    /** Processes start on machines that have none. Undone, they leave. */
    public record Job(MemberSelector who) implements LibraryAction {}

    /** A running member declares that the selected members which are down have left. */
    public record ForceLeave(MemberSelector who) implements LibraryAction {}

    /** Wall clocks jump ahead, or back if the time is negative. */
    public record SetClock(MemberSelector who, Duration by) implements LibraryAction {}

    /** Open connections lose all data, and neither end is told. */
    public record DropConnections(MemberSelector who) implements LibraryAction {}

    /** The applications' executors reject tasks. */
    public record RejectTasks(MemberSelector who) implements LibraryAction, Disruptive {}

    /** Machines need that time for each input and each call, and their applications make more calls than they can take. */
    public record Flood(MemberSelector who, Duration input) implements LibraryAction, Disruptive {}

    /** The applications' executors run tasks late. */
    public record DelayTasks(MemberSelector who, Duration by) implements LibraryAction {}
}
