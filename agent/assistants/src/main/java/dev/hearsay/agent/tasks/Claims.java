package dev.hearsay.agent.tasks;

import java.util.Comparator;
import java.util.List;

/**
 * What one member holds.
 *
 * @param tasks their ids. A member's own list includes those that it has finished or cancelled, which a process apart from it takes for open
 * @param worktrees those of its tasks or, if it holds none, the one in which it was started
 */
public record Claims(String member, List<String> tasks, List<String> paths, List<String> worktrees) {
    /** Shares claims with the project's other processes on this machine, without the network. Runs on the board's thread. */
    public interface Exchange {
        /** For a member that has no project folder. */
        Exchange NONE = new Exchange() {
            @Override
            public void publish(List<Claims> known) {}

            @Override
            public List<Claims> unreached() {
                return List.of();
            }
        };

        /** Lists the claims of all members that this one reaches, its own included. */
        void publish(List<Claims> known);

        /** Returns the claims of the processes that run, but that this member does not reach. */
        List<Claims> unreached();
    }

    /** Returns the claims that overlap these files or folders. */
    public static List<Board.HeldPath> overlapping(List<Claims> all, List<String> paths, Workspace workspace) {
        Globs globs = new Globs(workspace);
        return paths.stream()
                .map(globs::normalize)
                .distinct()
                .flatMap(path -> all.stream()
                        .flatMap(claims -> claims.paths.stream()
                                .filter(claim -> globs.overlap(claim, path))
                                .map(claim -> new Board.HeldPath(path, claim, claims.member)))
                        .sorted(Comparator.comparing(Board.HeldPath::claim)))
                .toList();
    }
}
