package dev.hearsay.lab;

/** Formats numbers in the same way on a JVM and in a browser, whose own formats differ. */
final class Numbers {
    private static final int THOUSANDTHS = 1000;

    private Numbers() {}

    /** Formats a number with up to three decimals, without trailing zeros. */
    static String text(double number) {
        long thousandths = Math.round(Math.abs(number) * THOUSANDTHS);
        String whole = (number < 0 && thousandths > 0 ? "-" : "") + thousandths / THOUSANDTHS;
        long rest = thousandths % THOUSANDTHS;
        if (rest == 0) {
            return whole;
        }
        String decimals = Long.toString(THOUSANDTHS + rest).substring(1);
        while (decimals.endsWith("0")) {
            decimals = decimals.substring(0, decimals.length() - 1);
        }
        return whole + "." + decimals;
    }

    /** Returns the number that {@link #text} stands for. */
    static double rounded(double number) {
        return Math.floor(number * THOUSANDTHS + 0.5) / THOUSANDTHS;
    }

    /** Like {@link #text}, but also formats NaN and numbers that are too large for it. */
    static String finite(double number) {
        return Math.abs(number) < 1e15
                ? text(number)
                : number > 0 ? "infinity" : number < 0 ? "-infinity" : "no number";
    }

    /** Returns whether the number has no decimals. */
    static boolean whole(double number) {
        return number == Math.floor(number);
    }
}
