package dev.hearsay.learning;

import java.util.HexFormat;

/** What a member has announced about the model that it posted last. Immutable. */
public final class Offer {
    final long samples;
    final long layout;
    final long version;

    /** Whether the member has only called {@link SharedModel#start}. */
    final boolean placeholder;

    private final String member;
    private final long age;
    private final long size;
    private final Stage stage;

    Offer(
            String member,
            long layout,
            long version,
            long age,
            long size,
            long samples,
            Stage stage,
            boolean placeholder) {
        this.member = member;
        this.layout = layout;
        this.version = version;
        this.age = age;
        this.size = size;
        this.samples = samples;
        this.stage = stage;
        this.placeholder = placeholder;
    }

    /** Returns how far the member is in the run. */
    public Stage stage() {
        return stage;
    }

    /** Returns the member's name. */
    public String member() {
        return member;
    }

    /** Returns the model's age in samples; see {@link SharedModel#average}. */
    public long age() {
        return age;
    }

    /** Returns the length of the model's file in bytes. */
    public long size() {
        return size;
    }

    /** Returns a hash of the tensors' names, types and shapes. Only models with equal layouts are merged. */
    public String layout() {
        return HexFormat.of().toHexDigits(layout);
    }

    @Override
    public String toString() {
        return member + ": age " + age + ", " + size + " bytes, layout " + layout();
    }
}
