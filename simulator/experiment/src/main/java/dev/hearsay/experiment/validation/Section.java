package dev.hearsay.experiment.validation;

import java.util.List;

/** One experiment: its description, its figures, and why they differ from the paper's where they do. */
public interface Section {
    /** Returns what it is called on the command line: small letters and hyphens. */
    String name();

    /** Returns its heading. */
    String title();

    /** Describes in Markdown what is measured and how, and what was published. */
    String about();

    /** Explains in Markdown why figures deviate from the published ones. */
    String deviations();

    /** Runs it. The same trials' seed and size give the same tables. */
    List<Table> run(Trials trials);
}
