package dev.hearsay.agent.tasks;

/** The project's files, as far as the board needs them. Paths are absolute, or relative to this member's worktree. */
public interface Workspace {
    /** For a member without access to the files, such as an agent. */
    Workspace NONE = new Workspace() {
        @Override
        public String relative(String path) {
            return path;
        }

        @Override
        public String worktree(String path) {
            return "";
        }

        @Override
        public Found find(String path) {
            return Found.UNKNOWN;
        }
    };

    /** What is at a path. */
    enum Found {
        FILE,
        FOLDER,
        NOTHING,
        UNKNOWN
    }

    /** Returns the path relative to the worktree that contains it, if one does. */
    String relative(String path);

    /** Returns the top of the worktree that contains the path; empty if that is not known. */
    String worktree(String path);

    /** Looks at the path. */
    Found find(String path);
}
