package dev.hearsay.jpa.cache;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.HashSet;
import java.util.Set;

@Entity
public class Item {
    @Id
    long id;

    int price;

    /** Unique, and checked when Hibernate flushes. */
    Long sku;

    /** Makes the commit wait for the test's advisory lock. */
    boolean held;

    @ElementCollection
    Set<String> tags = new HashSet<>();
}
