package dev.hearsay.experiment.report;

/** Writes HTML: every text and every attribute is escaped, so that nothing in a scenario can become part of the page. */
public final class Html {
    private final StringBuilder out = new StringBuilder();

    /**
     * Opens an element.
     *
     * @param attributes name and value in turn; one whose value is empty is left out
     */
    public Html open(String tag, String... attributes) {
        out.append('<').append(tag);
        for (int i = 0; i + 1 < attributes.length; i += 2) {
            if (!attributes[i + 1].isEmpty()) {
                out.append(' ').append(attributes[i]).append("=\"");
                out.append(escape(attributes[i + 1])).append('"');
            }
        }
        out.append('>');
        return this;
    }

    /** Closes an element. */
    public Html close(String tag) {
        out.append("</").append(tag).append('>');
        return this;
    }

    /** Appends a text, escaped. */
    public Html text(String text) {
        out.append(escape(text));
        return this;
    }

    /** Appends an element with only text in it. */
    public Html element(String tag, String text, String... attributes) {
        return open(tag, attributes).text(text).close(tag);
    }

    /** Adds a name and its value to a description list. The kind is the class of the value, or empty. */
    public Html fact(String name, String value, String kind) {
        return open("div")
                .element("dt", name)
                .element("dd", value, "class", kind)
                .close("div");
    }

    /** Appends a line feed, for readers of the source. */
    public Html line() {
        out.append('\n');
        return this;
    }

    /** Escapes a text so that none of it is markup. */
    public static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                case '\'' -> escaped.append("&#39;");
                case '\0' -> escaped.append('\ufffd');
                default -> escaped.append(c);
            }
        }
        return escaped.toString();
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
