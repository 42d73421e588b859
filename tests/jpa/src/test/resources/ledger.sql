CREATE TABLE account (id text PRIMARY KEY, version bigint NOT NULL DEFAULT 0, balance bigint NOT NULL DEFAULT 0);
CREATE TABLE deposit (id text PRIMARY KEY, account text NOT NULL, instance text NOT NULL);
CREATE TABLE receipt (deposit text PRIMARY KEY);
CREATE TABLE slow (instance text PRIMARY KEY, reached boolean NOT NULL DEFAULT false);
INSERT INTO account (id) SELECT 'a' || i FROM generate_series(0, 29) i;
