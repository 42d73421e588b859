package dev.hearsay.jpa.ledger;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Keeps the accounts. Spring ignores its event listener and its cache annotations until all beans exist. */
@Service
public class Books {
    record Deposited(String deposit) {}

    private final AccountRows rows;
    private final JdbcTemplate sql;
    private final ApplicationEventPublisher events;
    private final String instance;

    Books(
            AccountRows rows,
            JdbcTemplate sql,
            ApplicationEventPublisher events,
            @Value("${hearsay.name}") String instance) {
        this.rows = rows;
        this.sql = sql;
        this.events = events;
        this.instance = instance;
    }

    public Account load(String id) {
        return rows.findById(id).orElseThrow();
    }

    @Cacheable("balances")
    public long balance(String id) {
        return load(id).balance;
    }

    @Transactional
    @CacheEvict(cacheNames = "balances", key = "#account.id")
    public Account deposit(Account account, String deposit) {
        sql.update("INSERT INTO deposit VALUES (?, ?, ?)", deposit, account.id, instance);
        account.balance++;
        events.publishEvent(new Deposited(deposit));
        return rows.save(account);
    }

    @EventListener
    public void writeReceipt(Deposited event) {
        sql.update("INSERT INTO receipt VALUES (?)", event.deposit());
    }
}
