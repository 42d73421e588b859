package dev.hearsay.experiment.validation;

import java.util.List;

/** One experiment: its description, its figures, and why they differ from the paper's where they do. */
public abstract class Section {
    private final String name;
    private final String title;
    private final String about;
    private final String deviations;

    Section(String name, String title, String about, String deviations) {
        this.name = name;
        this.title = title;
        this.about = about;
        this.deviations = deviations;
    }

    /** Returns what it is called on the command line: small letters and hyphens. */
    public final String name() {
        return name;
    }

    /** Returns its heading. */
    public final String title() {
        return title;
    }

    /** Describes in Markdown what is measured and how, and what was published. */
    public final String about() {
        return about;
    }

    /** Explains in Markdown why figures deviate from the published ones. */
    public final String deviations() {
        return deviations;
    }

    /** Runs it. The same trials' seed and size give the same tables. */
    public abstract List<Table> run(Trials trials);
}
