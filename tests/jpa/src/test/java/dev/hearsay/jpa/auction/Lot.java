package dev.hearsay.jpa.auction;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

@Entity
public class Lot {
    @Id
    String id;

    @Version
    Long version;

    long price;
}
