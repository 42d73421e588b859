package dev.hearsay.jpa.ledger;

import org.springframework.data.jpa.repository.JpaRepository;

interface AccountRows extends JpaRepository<Account, String> {}
