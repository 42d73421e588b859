package dev.hearsay.jpa.auction;

import org.springframework.data.repository.CrudRepository;

interface LotRepository extends CrudRepository<Lot, String> {}
