CREATE TABLE item (id bigint PRIMARY KEY, price int NOT NULL DEFAULT 1, sku bigint UNIQUE, held boolean NOT NULL DEFAULT false);
CREATE TABLE item_tags (item_id bigint, tags text);
INSERT INTO item (id, sku) VALUES (0, 0);

CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_advisory_xact_lock_shared(1); RETURN NULL; END $$;
CREATE CONSTRAINT TRIGGER hold AFTER UPDATE ON item DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.held) EXECUTE FUNCTION hold();
