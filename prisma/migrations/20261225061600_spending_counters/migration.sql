-- Apart from the counters on events: engines that run meanwhile lock the two tables in either order.
-- The sums beside these fall when a chain takes a block back.
ALTER TABLE "spending" ADD COLUMN "settlements_ever" BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN "gas_ever" DECIMAL(78,0) NOT NULL DEFAULT 0,
  ADD COLUMN "wei_ever" DECIMAL(78,0) NOT NULL DEFAULT 0;

CREATE OR REPLACE FUNCTION count_spending() RETURNS TRIGGER LANGUAGE plpgsql AS $$
DECLARE
  before "settlement"%ROWTYPE;
  mined INT;
  more_gas BIGINT;
  more NUMERIC;
BEGIN
  IF TG_OP = 'UPDATE' THEN
    before := OLD;
  END IF;
  mined := (NEW."gas_used" IS NOT NULL)::int - (before."gas_used" IS NOT NULL)::int;
  more_gas := COALESCE(NEW."gas_used", 0) - COALESCE(before."gas_used", 0);
  more := COALESCE(NEW."gas_used" * NEW."gas_price_wei"::numeric, 0) - COALESCE(before."gas_used" * before."gas_price_wei"::numeric, 0);
  INSERT INTO "spending" AS kept ("chain", "settlements", "gas", "wei", "settlements_ever", "gas_ever", "wei_ever")
    VALUES (NEW."chain", mined, more_gas, more, GREATEST(mined, 0), GREATEST(more_gas, 0), GREATEST(more, 0))
    ON CONFLICT ("chain") DO UPDATE SET
      "settlements" = kept."settlements" + EXCLUDED."settlements", "gas" = kept."gas" + EXCLUDED."gas", "wei" = kept."wei" + EXCLUDED."wei",
      "settlements_ever" = kept."settlements_ever" + EXCLUDED."settlements_ever", "gas_ever" = kept."gas_ever" + EXCLUDED."gas_ever",
      "wei_ever" = kept."wei_ever" + EXCLUDED."wei_ever";
  PERFORM count_day(NEW."chain", NEW."created_ms", (SELECT "deployment_id" FROM "run" WHERE "id" = NEW."run_id"), more);
  RETURN NULL;
END $$;

CREATE OR REPLACE FUNCTION count_fee() RETURNS TRIGGER LANGUAGE plpgsql AS $$
DECLARE
  more NUMERIC := COALESCE(NEW."fee_wei", 0) - COALESCE(OLD."fee_wei", 0);
BEGIN
  -- The chain's row first, as everywhere: days of several deployments are then never locked in two orders.
  INSERT INTO "spending" AS kept ("chain", "settlements", "gas", "wei", "wei_ever") VALUES (NEW."chain", 0, 0, 0, GREATEST(more, 0))
    ON CONFLICT ("chain") DO UPDATE SET "wei_ever" = kept."wei_ever" + EXCLUDED."wei_ever";
  PERFORM count_day(
    NEW."chain",
    NEW."created_ms",
    CASE NEW."purpose"
      -- The first argument of createFeed.
      WHEN 'feed' THEN '0x' || substr(NEW."data", 11, 64)
      WHEN 'signer_set' THEN split_part(NEW."ref", '/', 1)
      ELSE (SELECT "deployment_id" FROM "run" WHERE "id" = split_part(NEW."ref", '/', 1))
    END,
    more
  );
  RETURN NULL;
END $$;
