-- installation only
-- A released run lets later runs start, although it stays `settling` until its writes are final.
ALTER TABLE "run" ADD COLUMN "released" BOOLEAN NOT NULL DEFAULT false;
-- Health must not take a staggered start, or a block's wait for finality, for a delay.
ALTER TABLE "run" ADD COLUMN "start_delay_ms" INTEGER;
ALTER TABLE "sighting" ADD COLUMN "queued_ms" BIGINT;

-- A call that waits to be signed again holds up no scheduled run, because its chain may be down for days.
CREATE OR REPLACE FUNCTION has_active_run(deployment text)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
AS $function$
BEGIN
  RETURN EXISTS (SELECT FROM "run" WHERE "deployment_id" = deployment AND "ended_ms" IS NULL AND "retrying_since_ms" IS NULL
    AND NOT "released"
      AND NOT ("status" = 'due' AND ("reason" <> '' OR "turn" = 'waiting') AND starts_with("trigger_key", 'retry/')));
END $function$;

CREATE OR REPLACE FUNCTION create_run(change jsonb)
 RETURNS text
 LANGUAGE plpgsql
AS $function$
DECLARE
  next_number INT;
  own_turn TEXT;
BEGIN
  PERFORM 1 FROM "deployment" WHERE "id" = change->>'deployment' FOR UPDATE;
  IF (change->>'exclusive')::boolean AND EXISTS (SELECT 1 FROM "run" WHERE "deployment_id" = change->>'deployment' AND "ended_ms" IS NULL
      AND "retrying_since_ms" IS NULL AND NOT "released"
      AND NOT ("status" = 'due' AND ("reason" <> '' OR "turn" = 'waiting') AND starts_with("trigger_key", 'retry/')) AND "trigger_key" <> change->>'triggerKey') THEN
    RETURN 'busy';
  END IF;
  IF change ? 'retries' THEN
    PERFORM FROM "open_item" WHERE "run_id" = change#>>'{retries,run}' AND "slot" = (change#>>'{retries,slot}')::int AND "closed_ms" IS NULL
      FOR NO KEY UPDATE;
    IF NOT FOUND THEN
      RETURN 'busy';
    END IF;
  END IF;
  IF change->>'queue' = 'ordered' THEN
    own_turn := CASE WHEN first_turn(change->>'deployment') IS NULL THEN 'active' ELSE 'waiting' END;
  ELSIF change ? 'queue' THEN
    own_turn := 'passed';
  END IF;
  SELECT COALESCE(MAX("number"), 0) + 1 INTO next_number FROM "run" WHERE "deployment_id" = change->>'deployment';
  INSERT INTO "run" ("id", "number", "deployment_id", "version", "trigger_key", "input", "due_ms", "epoch", "status", "reason", "act",
      "created_ms", "ended_ms", "wake_ms", "last_seq", "turn", "start_delay_ms")
    VALUES (change->>'run', next_number, change->>'deployment', (change->>'version')::int, change->>'triggerKey', change->'input',
      (change->>'dueMs')::bigint, (change->>'epoch')::int, change->>'status', COALESCE(change->>'reason', ''),
      NULLIF(change->'act', 'null'), (change->>'atMs')::bigint, (change->>'endedMs')::bigint,
      -- No clock that is ahead makes a run wait that is not put off.
      CASE WHEN change->>'endedMs' IS NULL AND own_turn IS DISTINCT FROM 'waiting'
        THEN COALESCE((change->>'wakeMs')::bigint, LEAST((change->>'atMs')::bigint, clock_ms())) END,
      jsonb_array_length(change->'events'), own_turn, (change->>'startDelayMs')::int)
    ON CONFLICT ("deployment_id", "trigger_key") DO NOTHING;
  IF NOT FOUND THEN
    RETURN 'exists';
  END IF;
  IF change ? 'retries' THEN
    UPDATE "open_item" SET "closed_ms" = (change->>'atMs')::bigint, "closed_as" = 'retried', "retry_run_id" = change->>'run'
      WHERE "run_id" = change#>>'{retries,run}' AND "slot" = (change#>>'{retries,slot}')::int;
  END IF;
  IF change ? 'openItems' THEN
    PERFORM set_open_items(change->>'run', change->>'deployment', next_number, change->'openItems', (change->>'atMs')::bigint);
  END IF;
  PERFORM append_events(change->>'run', 0, change->'events', (change->>'atMs')::bigint);
  PERFORM pg_notify('phat_runs', '');
  RETURN 'created';
END $function$;

-- `scope` limits the items that are removed to that of the trigger, or to those of reports.
DROP FUNCTION set_open_items;
CREATE OR REPLACE FUNCTION set_open_items(target text, deployment text, number integer, items jsonb, at_ms bigint, sent bigint DEFAULT NULL,
  scope text DEFAULT NULL)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM "open_item" WHERE "run_id" = target AND "closed_ms" IS NULL AND NOT items @> jsonb_build_array(jsonb_build_object('slot', "slot"))
    AND (scope IS NULL OR (scope = 'trigger') = ("slot" = -1));
  INSERT INTO "open_item" AS kept ("run_id", "slot", "deployment_id", "run_number", "kind", "chain", "receiver", "valid_until_ms", "can_retry", "key",
      "reason", "remedy", "opened_ms", "sent_ms")
    SELECT target, i."slot", deployment, number, i."kind", i."chain", i."receiver", i."validUntilMs", COALESCE(i."canRetry", FALSE), i."key",
      i."reason", i."remedy", at_ms, sent
    FROM jsonb_to_recordset(items) AS i("slot" INT, "kind" TEXT, "chain" TEXT, "receiver" TEXT, "validUntilMs" BIGINT, "canRetry" BOOLEAN,
      "key" TEXT, "reason" TEXT, "remedy" TEXT)
    ON CONFLICT ("run_id", "slot") DO UPDATE SET "can_retry" = EXCLUDED."can_retry", "key" = EXCLUDED."key", "reason" = EXCLUDED."reason",
      "remedy" = EXCLUDED."remedy" WHERE kept."closed_ms" IS NULL;
END $function$;

-- These types mirror `RunChange` in engine/interfaces/records/runs.ts, which explains their fields. A null field changes nothing.
CREATE TYPE settlement_change AS (
  "slot" INT, "from" TEXT[], "status" TEXT, "txHash" TEXT, "blockNumber" BIGINT, "blockHash" TEXT, "gasUsed" BIGINT, "gasPriceWei" TEXT,
  "delivered" BOOLEAN, "superseded" BOOLEAN, "unwritten" JSONB, "nonceStatus" TEXT
);
CREATE TYPE report_times AS ("sentMs" BIGINT, "reportMs" BIGINT);
CREATE TYPE run_change AS (
  "run" TEXT, "from" TEXT[], "to" TEXT, "atMs" BIGINT, "reason" TEXT, "prepared" JSONB, "version" INT, "epoch" INT,
  "turn" TEXT, "release" BOOLEAN, "times" report_times,
  "deadlineMs" BIGINT, "endedMs" BIGINT, "retryingSinceMs" BIGINT, "wakeMs" BIGINT, "seenWakeMs" BIGINT,
  "openItems" JSONB, "itemScope" TEXT, "supersedes" TEXT[], "itemsSentMs" BIGINT,
  "events" JSONB, "observations" JSONB, "agreement" JSONB, "attestations" JSONB, "states" JSONB, "settlement" settlement_change,
  "effects" JSONB, "resendEffect" TEXT, "unlessEffectPending" BOOLEAN,
  -- These say that a field is given, for the fields whose null is a value.
  "setsEnd" BOOLEAN, "setsWake" BOOLEAN, "checksWake" BOOLEAN, "setsBlock" BOOLEAN, "setsBlockHash" BOOLEAN, "setsDelivered" BOOLEAN
);

CREATE FUNCTION advance_run(change run_change)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  current "run"%ROWTYPE;
  at_ms BIGINT := change."atMs";
  settled settlement_change := change."settlement";
  ended BIGINT;
  wake BIGINT;
  seq INT;
  next_turn TEXT;
BEGIN
  SELECT * INTO current FROM "run" WHERE "id" = change."run" FOR UPDATE;
  IF NOT FOUND OR current."status" <> ALL(change."from") THEN
    RETURN FALSE;
  END IF;
  IF change."endedMs" IS NOT NULL AND EXISTS (SELECT 1 FROM "settlement" WHERE "run_id" = current."id"
      AND "status" IN ('signed', 'broadcast', 'included') AND "slot" IS DISTINCT FROM settled."slot") THEN
    RETURN FALSE;
  END IF;
  IF change."unlessEffectPending" AND EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
    RETURN FALSE;
  END IF;
  ended := CASE WHEN change."setsEnd" THEN change."endedMs" ELSE current."ended_ms" END;
  wake := CASE
    -- Somebody else wants it looked at since it was claimed.
    WHEN change."checksWake" AND current."wake_ms" IS DISTINCT FROM change."seenWakeMs"
      THEN LEAST(current."wake_ms", change."wakeMs")
    WHEN change."setsWake" THEN change."wakeMs"
    ELSE current."wake_ms" END;
  IF change."agreement" IS NOT NULL THEN
    INSERT INTO "agreement" ("run_id", "set_hash", "agreement", "created_ms")
      VALUES (current."id", change."agreement"->>'setHash', change."agreement", at_ms)
      ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  IF change."observations" IS NOT NULL THEN
    INSERT INTO "observation" ("run_id", "worker", "body", "signature", "hash", "exchanges", "trace", "received_ms")
      SELECT current."id", o->>'worker', o->'body', o->>'signature', o->>'hash', o->'exchanges', o->'trace', at_ms
      FROM jsonb_array_elements(change."observations") AS o
      ON CONFLICT DO NOTHING;
  END IF;
  IF change."attestations" IS NOT NULL THEN
    INSERT INTO "attestation" ("run_id", "worker", "slot", "digest", "signature", "created_ms")
      SELECT current."id", a->>'worker', (a->>'slot')::int, a->>'digest', a->>'signature', at_ms
      FROM jsonb_array_elements(change."attestations") AS a
      ON CONFLICT DO NOTHING;
  END IF;
  IF change."states" IS NOT NULL THEN
    INSERT INTO "state" ("deployment_id", "step", "version", "value", "run_id")
      SELECT current."deployment_id", s->>'step', (s->>'version')::int, s->'value', current."id"
      FROM jsonb_array_elements(change."states") AS s
      WHERE NOT EXISTS (SELECT 1 FROM "state" WHERE "deployment_id" = current."deployment_id" AND "version" = (s->>'version')::int)
      ON CONFLICT DO NOTHING;
  END IF;
  IF settled."slot" IS NOT NULL THEN
    UPDATE "settlement" SET
        "status" = COALESCE(settled."status", "status"),
        "tx_hash" = COALESCE(settled."txHash", "tx_hash"),
        "block_number" = CASE WHEN change."setsBlock" THEN settled."blockNumber" ELSE "block_number" END,
        "block_hash" = CASE WHEN change."setsBlockHash" THEN settled."blockHash" ELSE "block_hash" END,
        "gas_used" = COALESCE(settled."gasUsed", "gas_used"),
        "gas_price_wei" = COALESCE(settled."gasPriceWei", "gas_price_wei"),
        "delivered" = CASE WHEN change."setsDelivered" THEN settled."delivered" ELSE "delivered" END,
        "superseded" = CASE WHEN change."setsDelivered" THEN COALESCE(settled."superseded", FALSE) ELSE "superseded" END,
        "unwritten" = CASE WHEN change."setsDelivered" THEN settled."unwritten" ELSE "unwritten" END,
        "updated_ms" = at_ms
      WHERE "run_id" = current."id" AND "slot" = settled."slot" AND "status" = ANY(settled."from");
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
    IF settled."nonceStatus" IS NOT NULL THEN
      UPDATE "nonce" AS n SET "status" = settled."nonceStatus", "tx_hash" = settled."txHash",
          "block_number" = s."block_number", "block_hash" = s."block_hash"
        FROM "settlement" s WHERE s."run_id" = current."id" AND s."slot" = settled."slot"
          AND n."chain" = s."chain" AND n."address" = s."account" AND n."nonce" = s."nonce";
    END IF;
  END IF;
  IF change."effects" IS NOT NULL THEN
    INSERT INTO "effect" AS kept ("run_id", "step", "status", "tries", "worker", "detail", "remedy", "next_ms", "failing_since_ms",
        "recipients", "created_ms", "updated_ms")
      SELECT current."id", e->>'step', e->>'status', COALESCE((e->>'tries')::int, 0), e->>'worker', COALESCE(e->>'detail', ''),
        COALESCE(e->>'remedy', ''), (e->>'nextMs')::bigint, (e->>'failingSinceMs')::bigint, NULLIF(e->'recipients', 'null'), at_ms, at_ms
      FROM jsonb_array_elements(change."effects") AS e
      ON CONFLICT ("run_id", "step") DO UPDATE SET
        "status" = EXCLUDED."status", "tries" = EXCLUDED."tries", "worker" = EXCLUDED."worker", "detail" = EXCLUDED."detail",
        "remedy" = EXCLUDED."remedy", "next_ms" = EXCLUDED."next_ms", "failing_since_ms" = EXCLUDED."failing_since_ms",
        "recipients" = EXCLUDED."recipients", "updated_ms" = EXCLUDED."updated_ms"
        WHERE kept."status" = 'pending';
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  -- A resend tries the refused recipients again, and still leaves out those that have accepted the message.
  IF change."resendEffect" IS NOT NULL THEN
    UPDATE "effect" SET "status" = 'pending', "tries" = 0, "worker" = NULL, "detail" = '', "remedy" = '',
        "recipients" = "recipients" || '{"refused": []}', "updated_ms" = at_ms
      WHERE "run_id" = current."id" AND "step" = change."resendEffect" AND "status" = 'failed';
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  -- Nobody has to look at a run that ended, unless one of its effects is still to be performed.
  IF ended IS NOT NULL AND NOT change."setsWake"
      AND NOT EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
    wake := NULL;
  END IF;
  -- A queued run lets the next one start once it has ended, is released, or only retries its effects.
  next_turn := CASE WHEN current."turn" IS NULL THEN NULL
    WHEN ended IS NOT NULL OR change."release" OR change."retryingSinceMs" IS NOT NULL THEN 'passed'
    ELSE COALESCE(change."turn", current."turn") END;
  IF change."openItems" IS NOT NULL AND (change."openItems" <> '[]' OR EXISTS (SELECT FROM "open_item" WHERE "run_id" = current."id")) THEN
    PERFORM set_open_items(current."id", current."deployment_id", current."number", change."openItems", at_ms,
      change."itemsSentMs", change."itemScope");
  END IF;
  IF change."supersedes" IS NOT NULL THEN
    UPDATE "open_item" SET "closed_ms" = at_ms, "closed_as" = 'superseded' WHERE ("run_id", "slot") IN (
      SELECT "run_id", "slot" FROM "open_item" WHERE "deployment_id" = current."deployment_id" AND "closed_ms" IS NULL AND "key" IS NOT NULL
        AND "key" = ANY(change."supersedes") AND "run_number" < current."number"
        AND (starts_with("key", 'feed/') AND "sent_ms" > change."itemsSentMs") IS NOT TRUE
      FOR NO KEY UPDATE SKIP LOCKED);
  END IF;
  seq := append_events(current."id", current."last_seq", change."events", at_ms);
  UPDATE "run" SET
      "status" = COALESCE(change."to", "status"),
      "reason" = COALESCE(change."reason", "reason"),
      "prepared" = COALESCE(change."prepared", "prepared"),
      "deadline_ms" = COALESCE(change."deadlineMs", "deadline_ms"),
      "ended_ms" = ended,
      "retrying_since_ms" = COALESCE(change."retryingSinceMs", CASE WHEN NOT change."setsEnd" THEN "retrying_since_ms" END),
      "wake_ms" = wake,
      "turn" = next_turn,
      "released" = COALESCE(change."release", "released"),
      "version" = COALESCE(change."version", "version"),
      "epoch" = COALESCE(change."epoch", "epoch"),
      "sent_ms" = COALESCE((change."times")."sentMs", "sent_ms"),
      "report_ms" = COALESCE((change."times")."reportMs", "report_ms"),
      "last_seq" = seq
    WHERE "id" = current."id";
  IF (change."setsWake" AND wake <= at_ms) OR next_turn <> current."turn" THEN
    PERFORM pg_notify('phat_runs', '');
  END IF;
  RETURN TRUE;
END $function$;

-- Changes travel as JSON, and are parsed only here.
CREATE OR REPLACE FUNCTION advance_run(change jsonb)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  parsed run_change := jsonb_populate_record(NULL::run_change, change);
BEGIN
  parsed."setsEnd" := change ? 'endedMs';
  parsed."setsWake" := change ? 'wakeMs';
  parsed."checksWake" := change ? 'seenWakeMs';
  parsed."setsBlock" := change->'settlement' ? 'blockNumber';
  parsed."setsBlockHash" := change->'settlement' ? 'blockHash';
  parsed."setsDelivered" := change->'settlement' ? 'delivered';
  RETURN advance_run(parsed);
END $function$;

CREATE OR REPLACE FUNCTION keep_sighted(changes jsonb)
 RETURNS SETOF text
 LANGUAGE plpgsql
AS $function$
DECLARE
  change JSONB;
BEGIN
  FOR change IN SELECT c FROM jsonb_array_elements(changes) AS c ORDER BY c->>'deployment' COLLATE "C" LOOP
    CONTINUE WHEN NOT still_follows(change);
    IF change ? 'gap' THEN
      PERFORM create_run(change->'gap');
    END IF;
    INSERT INTO "sighting" ("deployment_id", "key", "name", "position", "input", "until_ms", "queued_ms")
      SELECT change->>'deployment', s."key", s."name",
        COALESCE(s."readyAtMs", (s."sighting"#>>'{block,number}')::bigint) || s."position", s."sighting", s."untilMs", s."queuedMs"
      FROM jsonb_to_recordset(change->'sighted') AS s("key" TEXT, "name" TEXT, "position" BIGINT[], "sighting" JSONB, "untilMs" BIGINT,
        "readyAtMs" BIGINT, "queuedMs" BIGINT)
      ON CONFLICT DO NOTHING;
    IF change ? 'moved' THEN
      UPDATE "chain_cursor" SET "place" = NULLIF(change#>'{moved,place}', 'null'), "problem" = NULLIF(change#>'{moved,problem}', 'null')
        WHERE "deployment_id" = change->>'deployment';
    END IF;
    RETURN NEXT change->>'deployment';
  END LOOP;
END $function$;
