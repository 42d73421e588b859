package dev.hearsay.jpa.ledger;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** The row behind an entity. */
@Entity
public class Account {
    @Id
    String id;

    @Version
    long version;

    long balance;

    public String getId() {
        return id;
    }
}
