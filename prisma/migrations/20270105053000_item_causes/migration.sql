-- installation only
-- Open items get the cause that the engine now gives them. Retention keeps the events that are read here.
UPDATE "open_item" o SET "cause" = COALESCE(
  CASE
    WHEN starts_with(o."key", 'payday/') THEN 'payday_missed'
    WHEN starts_with(o."key", 'effect/') THEN COALESCE((
      SELECT e."data"->>'code' FROM "event" e
      WHERE e."run_id" = o."run_id" AND e."type" = 'effect.failed' AND e."data"->>'node' = substr(o."key", 8)
      ORDER BY e."seq" DESC LIMIT 1), 'effect_failed')
    -- A run that waits for its owner is a parked event, and has not ended.
    WHEN o."slot" < 0 THEN (SELECT 'event_pruned' FROM "run" r WHERE r."id" = o."run_id" AND r."waits_for" = 'owner')
    WHEN EXISTS (SELECT FROM "recovered_call" c WHERE c."run_id" = o."run_id" AND c."slot" = o."slot") THEN 'call_recovered'
    ELSE COALESCE(
      -- A Safe's batch that was delivered, but not as it is listed.
      (SELECT e."data"#>>'{mismatch,code}' FROM "event" e
        WHERE e."run_id" = o."run_id" AND e."type" = 'settlement.reviewed' AND e."data"->'slot' = to_jsonb(o."slot")
        ORDER BY e."seq" DESC LIMIT 1),
      -- A feed that refused its value from a group's report.
      (SELECT feed#>>'{failure,code}' FROM "settlement" s, jsonb_path_query(s."unwritten", '$[*]') AS feed
        WHERE s."run_id" = o."run_id" AND s."chain" = o."chain" AND feed->>'feed' = o."receiver" LIMIT 1),
      -- The report's last failure, unless it was sent again afterwards.
      (SELECT CASE e."type" WHEN 'settlement.failed' THEN e."data"->>'code' END FROM "event" e
        WHERE e."run_id" = o."run_id" AND (
          e."type" IN ('settlement.failed', 'settlement.signed', 'settlement.reorged') AND e."data"->'slot' = to_jsonb(o."slot")
          OR e."type" = 'run.reopened' AND e."data"->'slots' @> to_jsonb(o."slot"))
        ORDER BY e."seq" DESC LIMIT 1))
  END,
  (SELECT e."data"->>'code' FROM "event" e WHERE e."run_id" = o."run_id" AND e."type" = 'run.ended' ORDER BY e."seq" DESC LIMIT 1),
  'unknown')
WHERE o."closed_ms" IS NULL AND o."cause" IS NULL;

-- 0.5.0 stored no cause for the rows of a list whose chain could not be read.
UPDATE "payment" SET "cause" = 'unread' WHERE "cause" = 'unknown' AND strpos("reason", 'The chain did not show whether it is paid.') > 0;

-- 0.5.0 did not notice a removed job. Its rows get their cause now, so that it inherits the alert below. The engine then drops them.
UPDATE "payment" p SET "cause" = 'job_removed'
  FROM "deployment" d JOIN "deployment_version" v ON v."deployment_id" = d."id" AND v."n" = d."version" JOIN "bundle" b ON b."cid" = v."bundle_cid"
  WHERE d."id" = p."deployment_id" AND d."status" <> 'closed' AND d."version" > 1 AND p."state" <> 'dropped'
    AND 0 IN (strpos(b."text", p."job"), strpos(b."text", p."safe"), strpos(b."text", '"' || p."chain" || '"'));

-- 0.5.0 noticed that a row had left its list only if the row waited for funds. Any other row may have left in a later run, so its drop
-- counts as reported until a run lists it again.
UPDATE "payment" p SET "reported_by" = "reported_by" || jsonb_build_object('row_dropped', "run_id")
  WHERE "is_polled" AND "state" <> 'dropped' AND "cause" <> 'safe_short_of_funds'
    AND EXISTS (SELECT FROM "run" r WHERE r."deployment_id" = p."deployment_id" AND r."number" > p."run_number");

CREATE INDEX "open_item_cause_idx" ON "open_item"("deployment_id", COALESCE("cause", 'unknown'), "run_number", "slot") WHERE "closed_ms" IS NULL;
CREATE INDEX "payment_item_cause_idx" ON "payment"("deployment_id", COALESCE("cause", 'unknown'), "item_run_number", "item_slot")
  WHERE "item_slot" >= 600000;

-- All open items shared one alert and one incident. Each cause inherits their state, so that nothing that was sent is sent again.
CREATE TEMPORARY TABLE "item_cause" AS
  SELECT "deployment_id", COALESCE("cause", 'unknown') AS "cause", min("opened_ms") AS "oldest_ms"
  FROM "current_open_item" WHERE "key" IS DISTINCT FROM 'settings_lost' GROUP BY 1, 2;

-- A recovery that was not sent is no longer true if items are open again, and the owner has not heard of those.
INSERT INTO "notice"
  SELECT (jsonb_populate_record(n, jsonb_build_object(
    'subject', '(open items) ' || c."cause",
    'outage', CASE n."outage" WHEN 'finding-open-items' THEN 'finding-open-items-' || c."cause" ELSE n."outage" END))).*
  FROM "notice" n JOIN "item_cause" c USING ("deployment_id") WHERE n."subject" = '(open items)' AND n."state" <> 'over';
DELETE FROM "notice" WHERE "subject" = '(open items)' AND "deployment_id" IN (SELECT "deployment_id" FROM "item_cause");

-- The symptoms of that alert now belong to the oldest cause.
UPDATE "notice" n SET "outage" = 'finding-open-items-' || c."cause"
  FROM (SELECT DISTINCT ON ("deployment_id") * FROM "item_cause" ORDER BY "deployment_id", "oldest_ms", "cause") c
  WHERE n."deployment_id" = c."deployment_id" AND n."outage" = 'finding-open-items';

INSERT INTO "incident" ("deployment_id", "subject", "kind", "cause", "started_ms")
  SELECT i."deployment_id", '(open items) ' || c."cause", i."kind", i."cause",
    CASE WHEN c."oldest_ms" = min(c."oldest_ms") OVER (PARTITION BY i."deployment_id") THEN i."started_ms"
      ELSE GREATEST(i."started_ms", c."oldest_ms") END
  FROM "incident" i JOIN "item_cause" c USING ("deployment_id") WHERE i."subject" = '(open items)' AND i."ended_ms" IS NULL;
DELETE FROM "incident" WHERE "subject" = '(open items)' AND "ended_ms" IS NULL AND "deployment_id" IN (SELECT "deployment_id" FROM "item_cause");

DROP TABLE "item_cause";
