package dev.hearsay.lab;

import org.teavm.interop.PlatformMarker;
import org.teavm.jso.JSBody;

/** Parses decimal numbers. A browser rounds them as the JVM does, and its own parser spares the engine large tables. */
final class Decimals {
    private Decimals() {}

    /** Throws {@link NumberFormatException} unless the text is a number in plain or scientific notation. */
    static double parse(String text) {
        boolean decimal = !text.isEmpty();
        for (int i = 0; i < text.length(); i++) {
            decimal &= "+-.eE0123456789".indexOf(text.charAt(i)) >= 0;
        }
        double value = !decimal ? Double.NaN : inBrowser() ? toNumber(text) : Double.parseDouble(text);
        if (Double.isNaN(value)) {
            throw new NumberFormatException(text);
        }
        return value;
    }

    /** TeaVM makes this true. */
    @PlatformMarker
    private static boolean inBrowser() {
        return false;
    }

    @JSBody(params = "text", script = "return +text;")
    private static native double toNumber(String text);
}
