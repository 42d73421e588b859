package dev.hearsay.web;

import java.util.Map;
import java.util.Set;
import org.commonmark.node.Code;
import org.commonmark.node.Node;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlWriter;

/** Marks where inline code may wrap. A browser would break a flag after its dash, and a long name at any letter. */
record InlineCode(HtmlWriter html) implements NodeRenderer {
    /** The most characters that fit into a table's narrowest column. */
    private static final int COLUMN = 17;

    /** The most characters that fit into a phone's line. */
    private static final int LINE = 36;

    /** The places after a separator and before a camel-case hump. */
    private static final String JOINTS = "(?<=\\w[._=/,:])(?=\\w)|(?<=[a-z])(?=[A-Z])";

    @Override
    public Set<Class<? extends Node>> getNodeTypes() {
        return Set.of(Code.class, Term.class);
    }

    @Override
    public void render(Node node) {
        html.tag("code", node instanceof Term term ? Map.of("id", term.anchor()) : Map.of());
        for (String word : ((Code) node).getLiteral().split("(?<= )|(?= )", -1)) {
            if (word.length() <= LINE && (word.length() > COLUMN || word.contains("-"))) {
                html.tag("span", Map.of("class", "whole"));
                write(word);
                html.tag("/span");
            } else {
                write(word);
            }
        }
        html.tag("/code");
    }

    private void write(String word) {
        String[] parts = word.length() > COLUMN ? word.split(JOINTS, -1) : new String[] {word};
        for (int i = 0; i < parts.length; i++) {
            html.raw(i == 0 ? "" : "<wbr>");
            html.text(parts[i]);
        }
    }
}
