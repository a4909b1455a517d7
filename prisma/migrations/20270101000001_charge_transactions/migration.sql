-- installation only
-- A fee is charged from the transaction's own row, which names its deployment. A settlement's row is reused when it is sent again.

DROP TRIGGER "nonce_fee_update" ON "nonce";
ALTER TABLE "spending" ADD COLUMN "wei_returned" DECIMAL(78,0) NOT NULL DEFAULT 0;
ALTER TABLE "spent_day" ADD COLUMN "backfilled_wei" DECIMAL(78,0) NOT NULL DEFAULT 0;

-- These fees have been charged through their settlements. The nonces that a reorg can still reach get them, so that it can take them back.
UPDATE "nonce" n SET "fee_wei" = s."gas_used" * s."gas_price_wei"::numeric
  FROM "settlement" s JOIN "account" a ON (a."chain", a."address") = (s."chain", s."account")
  WHERE (n."chain", n."address", n."nonce") = (s."chain", s."account", s."nonce") AND n."fee_wei" IS NULL AND s."gas_used" IS NOT NULL
    AND (s."status" IN ('signed', 'broadcast', 'included') OR s."nonce" >= a."next_nonce" - 1000);

-- A delivery to a Substrate chain is charged when its proposal ends, which is still to come for these.
SELECT count_day(s."chain", s."created_ms", r."deployment_id", -s."gas_used" * s."gas_price_wei"::numeric)
  FROM "settlement" s JOIN "run" r ON r."id" = s."run_id"
  WHERE s."status" = 'included' AND s."chain" NOT LIKE 'eip155:%' AND s."gas_used" IS NOT NULL AND s."gas_price_wei" IS NOT NULL;

UPDATE "nonce" n SET "deployment_id" = CASE
    WHEN "purpose" = 'feed' THEN (SELECT "id" FROM "deployment" WHERE "id" = '0x' || substr(n."data", 11, 64))
    WHEN "purpose" IN ('signer_set', 'request_contract') THEN split_part("ref", '/', 1)
    ELSE (SELECT "deployment_id" FROM "run" WHERE "id" = split_part(n."ref", '/', 1))
  END
  WHERE "deployment_id" IS NULL AND ("fee_wei" IS NOT NULL OR "status" = 'open');

-- A second-generation feed or group belongs to the deployment that first wrote to it.
UPDATE "nonce" n SET "deployment_id" = r."deployment_id"
  FROM (SELECT DISTINCT ON ("chain", "receiver") "chain", "receiver", "run_id" FROM "settlement"
      WHERE "receiver" IN (SELECT split_part("ref", '#', 1) FROM "nonce" WHERE "purpose" = 'feed' AND "deployment_id" IS NULL)
      ORDER BY "chain", "receiver", "created_ms") s
    JOIN "run" r ON r."id" = s."run_id"
  WHERE n."purpose" = 'feed' AND n."deployment_id" IS NULL AND (n."chain", split_part(n."ref", '#', 1)) = (s."chain", s."receiver");

-- A group's feed has the group's address among its constructor's arguments, which are the last words of the calldata.
UPDATE "nonce" n SET "deployment_id" = g."deployment_id"
  FROM generate_series(1, 48) AS word, "nonce" g
  WHERE n."purpose" = 'feed' AND n."deployment_id" IS NULL AND g."deployment_id" IS NOT NULL
    AND (g."chain", g."purpose", g."ref") = (n."chain", 'feed', '0x' || substr(right(n."data", 64 * word), 25, 40));

-- Their fees were charged to an id that was read from the calldata, and that is no deployment's.
WITH misplaced AS (
  SELECT "chain", "created_ms" / 86400000 AS "day", '0x' || substr("data", 11, 64) AS "guess", "deployment_id", "fee_wei" FROM "nonce"
  WHERE "purpose" = 'feed' AND "fee_wei" IS NOT NULL AND "deployment_id" IS DISTINCT FROM '0x' || substr("data", 11, 64)
), removed AS (
  DELETE FROM "spent_day" WHERE ("chain", "day", "deployment_id") IN (SELECT "chain", "day", "guess" FROM misplaced)
)
INSERT INTO "spent_day" AS kept ("chain", "day", "deployment_id", "wei", "backfilled_wei")
  SELECT "chain", "day", COALESCE("deployment_id", 'installation'), sum("fee_wei"), sum("fee_wei") FROM misplaced GROUP BY 1, 2, 3
  ON CONFLICT ("chain", "day", "deployment_id") DO UPDATE SET "wei" = kept."wei" + EXCLUDED."wei", "backfilled_wei" = EXCLUDED."wei";

CREATE OR REPLACE FUNCTION count_day(chain_id TEXT, at_ms BIGINT, deployment TEXT, more NUMERIC) RETURNS VOID LANGUAGE plpgsql AS $$
BEGIN
  -- The chain's row is locked first, so that the days of several deployments are never locked in two orders.
  INSERT INTO "spending" AS kept ("chain", "settlements", "gas", "wei", "wei_ever") VALUES (chain_id, 0, 0, 0, GREATEST(more, 0))
    ON CONFLICT ("chain") DO UPDATE SET "wei_ever" = kept."wei_ever" + GREATEST(more - kept."wei_returned", 0),
      "wei_returned" = GREATEST(kept."wei_returned" - more, 0);
  INSERT INTO "spent_day" AS kept ("chain", "day", "deployment_id", "wei")
    VALUES (chain_id, at_ms / 86400000, COALESCE(deployment, 'installation'), more)
    ON CONFLICT ("chain", "day", "deployment_id") DO UPDATE SET "wei" = kept."wei" + EXCLUDED."wei";
END $$;

CREATE OR REPLACE FUNCTION count_fee() RETURNS TRIGGER LANGUAGE plpgsql AS $$
BEGIN
  PERFORM count_day(NEW."chain", NEW."created_ms", NEW."deployment_id", COALESCE(NEW."fee_wei", 0) - COALESCE(OLD."fee_wei", 0));
  RETURN NULL;
END $$;

CREATE TRIGGER "nonce_fee_update" AFTER UPDATE ON "nonce" FOR EACH ROW
  WHEN (OLD."fee_wei" IS DISTINCT FROM NEW."fee_wei") EXECUTE FUNCTION count_fee();

CREATE FUNCTION copy_settlement_fee() RETURNS TRIGGER LANGUAGE plpgsql AS $$
BEGIN
  -- advance_run stores a receipt with the settlement, and then marks its nonce.
  NEW."fee_wei" := (SELECT "gas_used" * "gas_price_wei"::numeric FROM "settlement"
    WHERE ("chain", "account", "nonce", "tx_hash") = (NEW."chain", NEW."address", NEW."nonce", NEW."tx_hash"));
  RETURN NEW;
END $$;

CREATE TRIGGER "nonce_settled" BEFORE UPDATE ON "nonce" FOR EACH ROW
  WHEN (NEW."fee_wei" IS NULL AND OLD."tx_hash" IS NULL AND NEW."tx_hash" IS NOT NULL) EXECUTE FUNCTION copy_settlement_fee();

CREATE OR REPLACE FUNCTION count_spending()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
  INSERT INTO "spending" AS kept ("chain", "settlements", "gas", "wei", "settlements_ever", "gas_ever")
    VALUES (NEW."chain", mined, more_gas, more, GREATEST(mined, 0), GREATEST(more_gas, 0))
    ON CONFLICT ("chain") DO UPDATE SET
      "settlements" = kept."settlements" + EXCLUDED."settlements", "gas" = kept."gas" + EXCLUDED."gas", "wei" = kept."wei" + EXCLUDED."wei",
      "settlements_ever" = kept."settlements_ever" + EXCLUDED."settlements_ever", "gas_ever" = kept."gas_ever" + EXCLUDED."gas_ever";
  RETURN NULL;
END $function$;
