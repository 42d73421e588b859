package dev.hearsay.agent.service;

/** A mistake in the definition of a service or a check. The message names the field and the rule. */
public final class DefinitionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String field;
    private final String rule;

    DefinitionException(String field, String rule) {
        super(field.isEmpty() ? rule : "field '" + field + "': " + rule);
        this.field = field;
        this.rule = rule;
    }

    /**
     * Returns the path of the field as it was written, such as {@code checks[0].http}. Empty for the whole definition.
     */
    public String field() {
        return field;
    }

    /** Returns the message without the field. */
    public String rule() {
        return rule;
    }
}
