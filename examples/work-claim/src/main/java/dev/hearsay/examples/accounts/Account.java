package dev.hearsay.examples.accounts;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.examples.accounts.Database.Row;
import java.nio.ByteBuffer;
import java.sql.SQLException;

/** One account in its owner's memory. It gets one request at a time, and commits each change before it replies. */
final class Account {
    private static final Codec<Long> AMOUNT = Codec.of(
            amount -> ByteBuffer.allocate(Long.BYTES).putLong(amount).array(),
            bytes -> ByteBuffer.wrap(bytes).getLong());

    /** The key is the account's name, and the reply is its new balance. */
    static final RequestType<Long, Long> DEPOSIT = RequestType.of("deposit", AMOUNT, AMOUNT);

    private final Database database;
    private Row row;

    private Account(Database database, String name) throws SQLException {
        this.database = database;
        this.row = database.load(name);
    }

    static Entities<Account> entities(Cluster cluster, Database database) {
        return cluster.entities("account", name -> new Account(database, name))
                .onRequest(DEPOSIT, Account::deposit)
                .build();
    }

    /** If the write throws, Hearsay drops this object, and the next deposit loads the account again. */
    private long deposit(long amount) throws SQLException {
        row = database.write(row, Math.addExact(row.balance(), amount));
        return row.balance();
    }
}
