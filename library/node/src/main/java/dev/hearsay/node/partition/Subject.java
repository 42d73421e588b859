package dev.hearsay.node.partition;

/** Names a set of partitions in messages. An application that uses entities knows nothing of the partitions below them. */
public record Subject(String name) {
    /** The name of the partitions of an entity type begins with this. */
    public static final String ENTITY_PREFIX = "entity.";

    boolean isEntities() {
        return name.startsWith(ENTITY_PREFIX);
    }

    @Override
    public String toString() {
        return isEntities() ? "entities '" + name.substring(ENTITY_PREFIX.length()) + "'" : "partitions '" + name + "'";
    }
}
