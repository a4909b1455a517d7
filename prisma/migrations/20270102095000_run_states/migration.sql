-- installation only
-- Nullable columns without a default do not rewrite the table.
ALTER TABLE "run" ADD COLUMN "kind" TEXT, ADD COLUMN "waits_for" TEXT, ADD COLUMN "note" TEXT;
ALTER TYPE run_change ADD ATTRIBUTE "waitsFor" TEXT, ADD ATTRIBUTE "setsWait" BOOLEAN;

-- The only definition of a run's kind. A release that carries a Form's values is a 'form', because no later run brings them again.
CREATE FUNCTION classify_run(trigger_key TEXT, act JSONB, input JSONB, is_queued BOOLEAN, is_created_ended BOOLEAN) RETURNS TEXT
LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN CASE
    WHEN is_queued THEN CASE
      WHEN starts_with(trigger_key, 'retry/') THEN 'call_retry'
      WHEN act#>>'{act,action}' = 'retry' THEN 'event_retry'
      WHEN input->>'kind' IS NULL OR jsonb_typeof(input#>'{block,number}') IS DISTINCT FROM 'number' THEN 'message'
      WHEN input->>'kind' = 'block' THEN 'block'
      ELSE 'event' END
    WHEN act->'act' ? 'values' THEN 'form'
    WHEN act#>>'{act,action}' = 'release' THEN 'range_release'
    WHEN is_created_ended AND act->'act' IS NULL THEN 'lost_work'
    WHEN starts_with(trigger_key, 'act:') THEN 'manual'
    ELSE 'schedule' END;
END $$;

-- A run that had ended before this migration has no stored kind until it is changed again.
CREATE FUNCTION kind_of_run(r "run") RETURNS TEXT LANGUAGE sql IMMUTABLE AS $$
  SELECT COALESCE(r."kind", classify_run(r."trigger_key", r."act", r."input", r."turn" IS NOT NULL, r."status" = 'skipped' AND r."last_seq" = 2))
$$;

UPDATE "run" r SET "kind" = kind_of_run(r),
    "note" = CASE WHEN "status" = 'due' THEN NULLIF(btrim(split_part("reason", 'The run waits until', 1)), '') END,
    "waits_for" = CASE
      WHEN "status" = 'due' AND strpos("reason", 'The run waits until') > 0 THEN 'precondition'
      WHEN "status" = 'observing' AND "released" AND NOT starts_with("trigger_key", 'retry/') THEN 'owner'
      WHEN "status" = 'observing' AND "reason" NOT IN ('', COALESCE("prepared"->>'note', '')) THEN 'precondition'
      WHEN "status" <> 'settling' THEN NULL
      WHEN "retrying_since_ms" IS NULL THEN CASE WHEN "reason" NOT IN ('', COALESCE("prepared"->>'note', '')) THEN 'relayer' END
      WHEN "reason" <> '' THEN 'effect_retry'
      -- The row of an awaited result is named after its write.
      WHEN EXISTS (SELECT FROM "effect" e WHERE e."run_id" = r."id" AND e."status" = 'pending' AND r."prepared"->'targets' ? e."step")
        THEN 'write_result'
      ELSE 'effect_attempt' END
  WHERE "id" = ANY(ARRAY(SELECT "id" FROM "run" WHERE "ended_ms" IS NULL UNION SELECT "id" FROM "run" WHERE "wake_ms" IS NOT NULL
    UNION SELECT "run_id" FROM "open_item" WHERE "closed_ms" IS NULL));

-- All other rows have nulls, so NOT VALID only saves a scan of the table. Every later write is checked.
ALTER TABLE "run" ADD CONSTRAINT "run_state_check" CHECK (
  "kind" = ANY('{schedule,manual,form,range_release,message,event,block,call_retry,event_retry,lost_work}')
  AND "status" || '/' || "waits_for" = ANY('{due/precondition,observing/precondition,observing/owner,settling/relayer,settling/write_result,settling/effect_attempt,settling/effect_retry}')
) NOT VALID;

-- Whether a settling run has no report left to send or to follow.
CREATE FUNCTION has_only_effects_left(r "run") RETURNS BOOLEAN LANGUAGE sql IMMUTABLE AS $$
  SELECT (r."waits_for" = ANY('{write_result,effect_attempt,effect_retry}')) IS TRUE
$$;

-- Whether a run holds up its deployment's later runs. A call's retry does so only once it has started, because it can wait for days.
-- The planner inlines this function, so its first condition matches "run_unended_idx". It must stay in SQL, without STRICT or SET.
CREATE FUNCTION blocks_later_runs(r "run") RETURNS BOOLEAN LANGUAGE sql IMMUTABLE AS $$
  SELECT r."ended_ms" IS NULL AND NOT r."released" AND NOT has_only_effects_left(r)
    AND (r."kind" = 'call_retry' AND r."status" = 'due' AND (r."waits_for" IS NOT NULL OR r."turn" = 'waiting')) IS NOT TRUE
$$;

CREATE OR REPLACE FUNCTION has_active_run(deployment text)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
AS $function$
BEGIN
  RETURN EXISTS (SELECT FROM "run" r WHERE "deployment_id" = deployment AND blocks_later_runs(r));
END $function$;

CREATE OR REPLACE FUNCTION count_backlog(up_to bigint, deployment text DEFAULT NULL::text)
 RETURNS integer
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET jit TO 'off'
AS $function$
BEGIN
  IF deployment IS NULL THEN
    RETURN (SELECT count(*) FROM (SELECT FROM "run" WHERE "status" = 'due' AND ("turn" IS DISTINCT FROM 'waiting' OR "deployment_id" NOT IN (
        SELECT "deployment_id" FROM "run" WHERE "turn" = 'active' AND ("wake_ms" IS NULL OR "waits_for" IS NOT NULL)))
      ORDER BY "created_ms" LIMIT up_to) AS waiting);
  END IF;
  RETURN (SELECT count(*) FROM (SELECT FROM "run" WHERE "deployment_id" = deployment AND "status" = 'due' LIMIT up_to) AS waiting);
END $function$;

CREATE OR REPLACE FUNCTION end_parked_run(target text, why text, at_ms bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
BEGIN
  RETURN (SELECT advance_run(jsonb_build_object('run', target, 'from', jsonb_build_array('observing'), 'to', 'cancelled',
      'reason', "reason" || ' ' || why, 'endedMs', at_ms, 'atMs', at_ms,
      'events', jsonb_build_array(jsonb_build_object('type', 'run.ended',
        'data', jsonb_build_object('end', 'cancelled', 'reason', "reason" || ' ' || why)))))
    FROM "run" WHERE "id" = target AND "waits_for" = 'owner');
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
  IF (change->>'exclusive')::boolean AND EXISTS (SELECT 1 FROM "run" r WHERE "deployment_id" = change->>'deployment' AND blocks_later_runs(r)
      AND "trigger_key" <> change->>'triggerKey') THEN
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
      "created_ms", "ended_ms", "wake_ms", "last_seq", "turn", "start_delay_ms", "kind", "note")
    VALUES (change->>'run', next_number, change->>'deployment', (change->>'version')::int, change->>'triggerKey', change->'input',
      (change->>'dueMs')::bigint, (change->>'epoch')::int, change->>'status', COALESCE(change->>'reason', ''),
      NULLIF(change->'act', 'null'), (change->>'atMs')::bigint, (change->>'endedMs')::bigint,
      -- No clock that is ahead makes a run wait that is not put off.
      CASE WHEN change->>'endedMs' IS NULL AND own_turn IS DISTINCT FROM 'waiting'
        THEN COALESCE((change->>'wakeMs')::bigint, LEAST((change->>'atMs')::bigint, clock_ms())) END,
      jsonb_array_length(change->'events'), own_turn, (change->>'startDelayMs')::int,
      classify_run(change->>'triggerKey', change->'act', change->'input', own_turn IS NOT NULL, change->>'endedMs' IS NOT NULL),
      CASE WHEN change->>'endedMs' IS NULL THEN NULLIF(change->>'reason', '') END)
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

CREATE OR REPLACE FUNCTION advance_run(change jsonb)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  parsed run_change := jsonb_populate_record(NULL::run_change, change);
BEGIN
  parsed."setsEnd" := change ? 'endedMs';
  parsed."setsWake" := change ? 'wakeMs';
  parsed."setsWait" := change ? 'waitsFor';
  parsed."checksWake" := change ? 'seenWakeMs';
  parsed."setsBlock" := change->'settlement' ? 'blockNumber';
  parsed."setsBlockHash" := change->'settlement' ? 'blockHash';
  parsed."setsDelivered" := change->'settlement' ? 'delivered';
  RETURN advance_run(parsed);
END $function$;

CREATE OR REPLACE FUNCTION advance_run(change run_change)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  current "run"%ROWTYPE;
  at_ms BIGINT := change."atMs";
  settled settlement_change := change."settlement";
  wake BIGINT;
  seq INT;
  changed "run"%ROWTYPE;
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
  changed := current;
  IF current."kind" IS NULL THEN
    changed."kind" := kind_of_run(current);
  END IF;
  changed."status" := COALESCE(change."to", current."status");
  changed."ended_ms" := CASE WHEN change."setsEnd" THEN change."endedMs" ELSE current."ended_ms" END;
  changed."released" := COALESCE(change."release", current."released");
  changed."retrying_since_ms" := COALESCE(change."retryingSinceMs", CASE WHEN NOT change."setsEnd" THEN current."retrying_since_ms" END);
  changed."waits_for" := CASE
    WHEN change."setsEnd" OR changed."status" <> current."status" OR change."retryingSinceMs" IS NOT NULL THEN change."waitsFor"
    -- A run that is parked, or has only effects left, has let later runs start. A late report of a delay must not take that back.
    WHEN change."setsWait" AND current."waits_for" IS DISTINCT FROM 'owner' AND current."retrying_since_ms" IS NULL THEN change."waitsFor"
    ELSE current."waits_for" END;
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
    IF change."effects" @> '[{"status": "done"}]' THEN
      -- An effect that was sent again and has succeeded needs its item no longer.
      DELETE FROM "open_item" WHERE "run_id" = current."id" AND starts_with("key", 'effect/')
        AND change."effects" @> jsonb_build_array(jsonb_build_object('step', substr("key", 8), 'status', 'done'));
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
    -- A dismissed item would keep the effect from getting another one if it is given up again.
    DELETE FROM "open_item" WHERE "run_id" = current."id" AND "key" = 'effect/' || change."resendEffect" AND "closed_ms" IS NOT NULL;
  END IF;
  -- Nobody has to look at a run that ended, unless one of its effects is still to be performed.
  IF changed."ended_ms" IS NOT NULL AND NOT change."setsWake"
      AND NOT EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
    wake := NULL;
  END IF;
  -- A queued run lets the next one start once it no longer blocks. A waiting retry keeps its place, although it blocks no unqueued run.
  changed."turn" := CASE WHEN current."turn" IS NULL THEN NULL
    WHEN change."release" OR changed."status" <> 'due' AND NOT blocks_later_runs(changed) THEN 'passed'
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
      "status" = changed."status",
      "kind" = changed."kind",
      "waits_for" = changed."waits_for",
      "reason" = COALESCE(change."reason", "reason"),
      "prepared" = COALESCE(change."prepared", "prepared"),
      "deadline_ms" = COALESCE(change."deadlineMs", "deadline_ms"),
      "ended_ms" = changed."ended_ms",
      "retrying_since_ms" = changed."retrying_since_ms",
      "wake_ms" = wake,
      "turn" = changed."turn",
      "released" = changed."released",
      "version" = COALESCE(change."version", "version"),
      "epoch" = COALESCE(change."epoch", "epoch"),
      "sent_ms" = COALESCE((change."times")."sentMs", "sent_ms"),
      "report_ms" = COALESCE((change."times")."reportMs", "report_ms"),
      "last_seq" = seq
    WHERE "id" = current."id";
  IF (change."setsWake" AND wake <= at_ms) OR changed."turn" <> current."turn" THEN
    PERFORM pg_notify('phat_runs', '');
  END IF;
  RETURN TRUE;
END $function$;

-- An effect can be given up at any time before or after its run's end, so no list of items replaces the item of an effect.
CREATE OR REPLACE FUNCTION set_open_items(target text, deployment text, number integer, items jsonb, at_ms bigint, sent bigint DEFAULT NULL::bigint, scope text DEFAULT NULL::text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM "open_item" WHERE "run_id" = target AND "closed_ms" IS NULL AND NOT items @> jsonb_build_array(jsonb_build_object('slot', "slot"))
    AND (scope IS NULL OR scope = 'trigger' AND "slot" = -1) AND starts_with("key", 'effect/') IS NOT TRUE;
  INSERT INTO "open_item" AS kept ("run_id", "slot", "deployment_id", "run_number", "kind", "chain", "receiver", "valid_until_ms", "can_retry", "key",
      "reason", "remedy", "opened_ms", "sent_ms")
    SELECT target, i."slot", deployment, number, i."kind", i."chain", i."receiver", i."validUntilMs", COALESCE(i."canRetry", FALSE), i."key",
      i."reason", i."remedy", at_ms, sent
    FROM jsonb_to_recordset(items) AS i("slot" INT, "kind" TEXT, "chain" TEXT, "receiver" TEXT, "validUntilMs" BIGINT, "canRetry" BOOLEAN,
      "key" TEXT, "reason" TEXT, "remedy" TEXT)
    ON CONFLICT ("run_id", "slot") DO UPDATE SET "can_retry" = EXCLUDED."can_retry", "key" = EXCLUDED."key", "reason" = EXCLUDED."reason",
      "remedy" = EXCLUDED."remedy" WHERE kept."closed_ms" IS NULL;
END $function$;
