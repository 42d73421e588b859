package dev.hearsay.node.text;

import java.util.Locale;

/** The spelling of a datacenter's name: one DNS label, in any letter case. */
public final class DatacenterName {
    private DatacenterName() {}

    /** Returns the name in lower case, or throws an {@link IllegalArgumentException} that states the rule. */
    public static String parse(String text) {
        if (!text.matches("[\\w-]{1,63}")) {
            throw new IllegalArgumentException("write 1 to 63 letters, digits, - and _, as dc1");
        }
        return text.toLowerCase(Locale.ROOT);
    }
}
