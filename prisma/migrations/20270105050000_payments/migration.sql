-- installation only
-- The table has no foreign keys, because its rows outlive their runs.
CREATE TABLE "payment" (
    "deployment_id" TEXT NOT NULL,
    "chain" TEXT NOT NULL,
    "safe" TEXT NOT NULL,
    "job" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "variant" TEXT NOT NULL,
    "id" TEXT,
    "round" TEXT,
    "state" TEXT NOT NULL,
    "cause" TEXT,
    "transfers" JSONB,
    "calls_hash" TEXT,
    "description" TEXT NOT NULL,
    "reason" TEXT NOT NULL,
    "remedy" TEXT NOT NULL,
    "is_polled" BOOLEAN NOT NULL,
    "run_id" TEXT,
    "run_number" INTEGER,
    "item_run_id" TEXT,
    "item_run_number" INTEGER,
    "item_slot" INTEGER,
    "opened_ms" BIGINT,
    "dismissed_ms" BIGINT,
    "reported_by" JSONB NOT NULL,
    "created_ms" BIGINT NOT NULL,
    "done_ms" BIGINT,
    "paid_by" TEXT,
    "tx_hash" TEXT,
    CONSTRAINT "payment_pkey" PRIMARY KEY ("deployment_id", "chain", "safe", "job", "key", "variant"),
    CONSTRAINT "payment_state_check" CHECK (
      "state" IN ('due', 'held', 'dropped') AND "done_ms" IS NULL
      OR "state" IN ('paid', 'marked_done') AND "done_ms" IS NOT NULL AND "item_run_id" IS NULL)
);
CREATE INDEX "payment_deployment_id_done_ms_idx" ON "payment"("deployment_id", "done_ms");
CREATE INDEX "payment_unpaid_idx" ON "payment"("deployment_id", "chain", "safe", "job") WHERE "state" IN ('due', 'held');
CREATE INDEX "payment_item_idx" ON "payment"("item_run_id", "item_slot") WHERE "item_run_id" IS NOT NULL;
CREATE INDEX "payment_own_item_idx" ON "payment"("deployment_id", "item_run_number", "item_slot") WHERE "item_slot" >= 600000;

-- The open items of a pay list's rows become payments, and keep their run, slot and time. 0.5.0 stored their ids and amounts only in
-- sentences, which are parsed here once. The next reading of a polled list replaces whatever cannot be parsed.
WITH moved AS (
  DELETE FROM "open_item" WHERE "closed_ms" IS NULL AND "slot" BETWEEN 600000 AND 799999 AND "key" LIKE 'safe/%/row/0x%' RETURNING *
), parsed AS (
  SELECT moved.*, string_to_array(moved."key", '/') AS part, r."kind" AS run_kind, b."text" AS bundle,
    substring(moved."reason" FROM '^Item “([^“”…]*)”[:,] ') AS listed_id,
    COALESCE(substring(moved."reason" FROM '^.* Not carried out: (.*)\.$'), '') AS description,
    starts_with(moved."remedy", 'The list dropped this row') AS is_dropped
  FROM moved JOIN "run" r ON r."id" = moved."run_id"
  LEFT JOIN "deployment_version" v ON v."deployment_id" = r."deployment_id" AND v."n" = r."version"
  LEFT JOIN "bundle" b ON b."cid" = v."bundle_cid"
)
INSERT INTO "payment" ("deployment_id", "chain", "safe", "job", "key", "variant", "id", "state", "cause", "transfers", "calls_hash", "description",
  "reason", "remedy", "is_polled", "run_id", "run_number", "item_run_id", "item_run_number", "item_slot", "opened_ms", "reported_by", "created_ms")
SELECT DISTINCT ON ("deployment_id", "key") "deployment_id", part[2], part[3], part[4], part[6], COALESCE(part[7], ''), NULLIF(listed_id, ''),
  CASE WHEN is_dropped THEN 'dropped' WHEN "row_cause" IS NULL THEN 'due' ELSE 'held' END,
  CASE WHEN is_dropped THEN 'row_dropped' WHEN "row_cause" IS NOT NULL THEN "row_cause"
    WHEN starts_with("remedy", 'The Safe needs ') THEN 'safe_short_of_funds' ELSE 'unknown' END,
  (SELECT CASE WHEN bool_and(decimals IS NOT NULL) THEN jsonb_agg(jsonb_build_object('asset', asset, 'to', sent[3], 'decimals', decimals,
      'amount', trunc(sent[1]::numeric * ('1e' || decimals)::numeric)::text) ORDER BY at) END
    FROM regexp_split_to_table(description, '; ') WITH ORDINALITY AS calls(call, at),
      regexp_match(call, '^Send ([0-9]+(?:\.[0-9]+)?) (?:coins?|of the token (0x[0-9a-f]{40})) to (0x[0-9a-f]{40})$') AS sent,
      LATERAL (SELECT COALESCE(sent[2], '0x' || repeat('0', 40)) AS asset, CASE WHEN sent IS NULL THEN NULL WHEN sent[2] IS NULL THEN 18
        ELSE substring(lower(bundle) FROM '"contract":"' || sent[2] || '","decimals":([0-9]+)')::int END AS decimals) unit),
  CASE WHEN part[7] ~ '^0x[0-9a-f]{28}$' AND part[7] !~ '^0x0+$' THEN part[7] END,
  description, "reason",
  regexp_replace("remedy", '^The Safe needs .* more\. Send that to 0x[0-9a-f]{40}\. (It must hold [0-9.]+ of (the chain’s coin|the token 0x[0-9a-f]{40})\. )?', ''),
  run_kind IN ('schedule', 'manual', 'range_release'), "run_id", "run_number", "run_id", "run_number", "slot", "opened_ms",
  COALESCE("reported_by", '{}'), "opened_ms"
FROM parsed ORDER BY "deployment_id", "key", "run_number" DESC;

ALTER TABLE "open_item" DROP COLUMN "row_cause", DROP COLUMN "reported_by", ADD COLUMN "cause" TEXT;

CREATE OR REPLACE FUNCTION set_open_items(target text, deployment text, number integer, items jsonb, at_ms bigint, sent bigint DEFAULT NULL::bigint, scope text DEFAULT NULL::text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM "open_item" WHERE "run_id" = target AND "closed_ms" IS NULL AND NOT items @> jsonb_build_array(jsonb_build_object('slot', "slot"))
    AND (scope IS NULL OR scope = 'trigger' AND "slot" = -1) AND starts_with("key", 'effect/') IS NOT TRUE;
  INSERT INTO "open_item" AS kept ("run_id", "slot", "deployment_id", "run_number", "kind", "chain", "receiver", "valid_until_ms", "can_retry", "key",
      "cause", "reason", "remedy", "opened_ms", "sent_ms")
    SELECT target, i."slot", deployment, number, i."kind", i."chain", i."receiver", i."validUntilMs", COALESCE(i."canRetry", FALSE), i."key",
      i."cause", i."reason", i."remedy", at_ms, sent
    FROM jsonb_to_recordset(items) AS i("slot" INT, "kind" TEXT, "chain" TEXT, "receiver" TEXT, "validUntilMs" BIGINT, "canRetry" BOOLEAN,
      "key" TEXT, "cause" TEXT, "reason" TEXT, "remedy" TEXT)
    ON CONFLICT ("run_id", "slot") DO UPDATE SET "can_retry" = EXCLUDED."can_retry", "key" = EXCLUDED."key", "cause" = EXCLUDED."cause",
      "reason" = EXCLUDED."reason", "remedy" = EXCLUDED."remedy" WHERE kept."closed_ms" IS NULL;
END $function$;

-- Everything that is open: the stored items, and the unpaid payments that no stored item stands for.
-- The filter is outside the union, because Postgres pushes no order and no join condition into a branch that has a WHERE of its own.
CREATE VIEW "current_open_item" AS
  SELECT "run_id", "slot", "deployment_id", "run_number", "kind", "chain", "receiver", "valid_until_ms", "can_retry", "key", "cause", "reason",
      "remedy", "opened_ms"
  FROM (
    SELECT "run_id", "slot", "deployment_id", "run_number", "kind", "chain", "receiver", "valid_until_ms", "can_retry", "key", "cause", "reason",
        "remedy", "opened_ms", "closed_ms" IS NULL AS "is_open"
      FROM "open_item"
    UNION ALL
    SELECT "item_run_id", "item_slot", "deployment_id", "item_run_number", 'call'::text, NULL::text, NULL::text, NULL::bigint, FALSE, NULL::text,
        "cause", "reason", "remedy", "opened_ms", "item_slot" >= 600000
      FROM "payment") AS "item"
  WHERE "is_open";

-- Every change of a deployment's payments takes this lock. A transaction that also locks open items must lock those first.
CREATE FUNCTION lock_payments(deployment text) RETURNS void LANGUAGE sql AS $function$
  SELECT pg_advisory_xact_lock(hashtextextended('payments/' || deployment, 0))
$function$;

-- Updates the payments that an item stood for, once it is closed or withdrawn. A payment without an id is known only by its item, so its row
-- goes with the item, and the chain adds another if the payment is made.
CREATE FUNCTION release_payments() RETURNS trigger LANGUAGE plpgsql AS $function$
BEGIN
  IF NOT EXISTS (SELECT FROM "payment" WHERE "item_run_id" = OLD."run_id" AND "item_slot" = OLD."slot") THEN
    RETURN NULL;
  END IF;
  PERFORM lock_payments(OLD."deployment_id");
  IF NEW."closed_as" IS DISTINCT FROM 'dismissed' THEN
    DELETE FROM "payment" WHERE "item_run_id" = OLD."run_id" AND "item_slot" = OLD."slot" AND "key" = '0x' || repeat('0', 64);
  END IF;
  IF NEW."retry_run_id" IS NOT NULL THEN
    UPDATE "payment" SET "state" = 'due', "run_id" = NEW."retry_run_id", "run_number" = (SELECT "number" FROM "run" WHERE "id" = NEW."retry_run_id")
      WHERE "item_run_id" = OLD."run_id" AND "item_slot" = OLD."slot";
  END IF;
  UPDATE "payment" SET "item_run_id" = NULL, "item_run_number" = NULL, "item_slot" = NULL, "opened_ms" = NULL,
      "dismissed_ms" = CASE WHEN NEW."closed_as" = 'dismissed' THEN NEW."closed_ms" END
    WHERE "item_run_id" = OLD."run_id" AND "item_slot" = OLD."slot";
  RETURN NULL;
END $function$;

CREATE TRIGGER open_item_closed AFTER UPDATE ON "open_item" FOR EACH ROW WHEN (OLD."closed_ms" IS NULL AND NEW."closed_ms" IS NOT NULL)
  EXECUTE FUNCTION release_payments();
CREATE TRIGGER open_item_withdrawn AFTER DELETE ON "open_item" FOR EACH ROW WHEN (OLD."closed_ms" IS NULL) EXECUTE FUNCTION release_payments();
