package dev.hearsay.jpa.ledger;

import dev.hearsay.api.entity.Entities;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Api {
    private final Entities<?> accounts;
    private final Books books;

    Api(Entities<?> accounts, Books books) {
        this.accounts = accounts;
        this.books = books;
    }

    /** Answers with the name of the instance that has booked the deposit. */
    @PutMapping("/accounts/{id}/deposits/{deposit}")
    String deposit(@PathVariable String id, @PathVariable String deposit) {
        return accounts.request(id, LedgerService.DEPOSIT, deposit).join();
    }

    @GetMapping("/accounts/{id}")
    String balance(@PathVariable String id) {
        return Long.toString(books.balance(id));
    }
}
