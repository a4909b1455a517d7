-- Written by "npm run generate": the current text of every SQL function and trigger, as Postgres prints it after all migrations.
-- This file is for reading and is never executed. Do not edit it.
--
-- To change a function or a trigger:
--   1. Create prisma/migrations/<YYYYMMDDhhmmss>_<name>/migration.sql. Its folder name must sort after all the others.
--      Never edit an existing migration, because installations have applied it and compare its checksum.
--   2. Copy the definition from here into the new migration and edit it there. Remove the "public." prefixes, because an installation may
--      use another schema. A changed argument list or return type needs DROP FUNCTION first, and a changed trigger needs DROP TRIGGER.
--   3. Run "npm run generate" and commit this file with the migration.
--
-- Postgres does not store the comments above a definition. They are in the migrations that each "Defined in" line names, oldest first.

-- Defined in 20261229200000_queues
CREATE OR REPLACE FUNCTION public.advance_queues(now_ms bigint)
 RETURNS void
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
AS $function$
DECLARE
  queue_id TEXT := '';
  first TEXT;
BEGIN
  LOOP
    SELECT "deployment_id", "turn" INTO queue_id, first FROM "run" WHERE "deployment_id" > queue_id AND "turn" IN ('active', 'waiting')
      ORDER BY "deployment_id", "turn", "number" LIMIT 1;
    EXIT WHEN NOT FOUND;
    CONTINUE WHEN first = 'active';
    -- The lock keeps out other engines, and `dequeue_deployment`.
    PERFORM FROM "deployment" WHERE "id" = queue_id FOR NO KEY UPDATE SKIP LOCKED;
    CONTINUE WHEN NOT FOUND;
    UPDATE "run" SET "turn" = 'active', "wake_ms" = now_ms WHERE "id" = (
      SELECT "id" FROM "run" WHERE "turn" = 'waiting' AND "id" = (
        SELECT "id" FROM "run" WHERE "deployment_id" = queue_id AND "turn" IN ('active', 'waiting') ORDER BY "turn", "number" LIMIT 1)
      FOR NO KEY UPDATE SKIP LOCKED);
  END LOOP;
END $function$;

-- Defined in 00000000000000_init, 20261122200000_secrets_and_effects, 20261220170000_driven_runs, 20261225044500_no_end_under_way, 20261226031048_failed_deliveries, 20261226032140_effect_retries, 20261229200000_queues, 20261230220000_feed_groups, 20261231105000_delivery_policy, 20270102095000_run_states, 20270105160000_fewer_plans
CREATE OR REPLACE FUNCTION public.advance_run(change jsonb)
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

-- Defined in 00000000000000_init, 20261122200000_secrets_and_effects, 20261220170000_driven_runs, 20261225044500_no_end_under_way, 20261226031048_failed_deliveries, 20261226032140_effect_retries, 20261229200000_queues, 20261230220000_feed_groups, 20261231105000_delivery_policy, 20270102095000_run_states, 20270105160000_fewer_plans
CREATE OR REPLACE FUNCTION public.advance_run(change run_change)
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
  -- A subquery has an IF of its own. Joined to its precondition with AND, it would be planned again in every call.
  IF change."endedMs" IS NOT NULL THEN
    IF EXISTS (SELECT 1 FROM "settlement" WHERE "run_id" = current."id"
        AND "status" IN ('signed', 'broadcast', 'included') AND "slot" IS DISTINCT FROM settled."slot") THEN
      RETURN FALSE;
    END IF;
  END IF;
  IF change."unlessEffectPending" THEN
    IF EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
      RETURN FALSE;
    END IF;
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
  IF changed."ended_ms" IS NOT NULL AND NOT change."setsWake" THEN
    IF NOT EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
      wake := NULL;
    END IF;
  END IF;
  -- A queued run lets the next one start once it no longer blocks. A waiting retry keeps its place, although it blocks no unqueued run.
  changed."turn" := CASE WHEN current."turn" IS NULL THEN NULL
    WHEN change."release" OR changed."status" <> 'due' AND NOT blocks_later_runs(changed) THEN 'passed'
    ELSE COALESCE(change."turn", current."turn") END;
  IF change."openItems" IS NOT NULL THEN
    IF change."openItems" <> '[]' OR EXISTS (SELECT FROM "open_item" WHERE "run_id" = current."id") THEN
      PERFORM set_open_items(current."id", current."deployment_id", current."number", change."openItems", at_ms,
        change."itemsSentMs", change."itemScope");
    END IF;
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

-- Defined in 20261220170000_driven_runs
CREATE OR REPLACE FUNCTION public.advance_runs(changes jsonb)
 RETURNS boolean[]
 LANGUAGE plpgsql
AS $function$
DECLARE
  change JSONB;
  done BOOLEAN[] := '{}';
BEGIN
  FOR change IN SELECT * FROM jsonb_array_elements(changes) LOOP
    done := done || advance_run(change);
  END LOOP;
  RETURN done;
END $function$;

-- Defined in 00000000000000_init, 20261220170000_driven_runs
CREATE OR REPLACE FUNCTION public.append_events(run_id text, last_seq integer, events jsonb, at_ms bigint)
 RETURNS integer
 LANGUAGE plpgsql
AS $function$
DECLARE
  added INT := jsonb_array_length(COALESCE(events, '[]'));
BEGIN
  IF added = 0 THEN
    RETURN last_seq;
  END IF;
  INSERT INTO "event" ("run_id", "seq", "type", "data", "at_ms")
    SELECT append_events.run_id, append_events.last_seq + entry.n, entry.event->>'type', entry.event->'data',
      COALESCE((entry.event->>'atMs')::bigint, append_events.at_ms)
    FROM jsonb_array_elements(events) WITH ORDINALITY AS entry(event, n);
  PERFORM pg_notify('phat_events', append_events.run_id);
  RETURN last_seq + added;
END $function$;

-- Defined in 20270102095000_run_states
CREATE OR REPLACE FUNCTION public.blocks_later_runs(r run)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT r."ended_ms" IS NULL AND NOT r."released" AND NOT has_only_effects_left(r)
    AND (r."kind" = 'call_retry' AND r."status" = 'due' AND (r."waits_for" IS NOT NULL OR r."turn" = 'waiting')) IS NOT TRUE
$function$;

-- Defined in 20270102095000_run_states
CREATE OR REPLACE FUNCTION public.classify_run(trigger_key text, act jsonb, input jsonb, is_queued boolean, is_created_ended boolean)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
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
END $function$;

-- Defined in 20261220170000_driven_runs
CREATE OR REPLACE FUNCTION public.clock_ms()
 RETURNS bigint
 LANGUAGE sql
AS $function$ SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint $function$;

-- Defined in 20270101000007_pruned_events
CREATE OR REPLACE FUNCTION public.close_parked_event()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM end_parked_run(NEW."run_id", CASE NEW."closed_as" WHEN 'retried' THEN 'Its owner has retried it in a new run.'
    WHEN 'dismissed' THEN 'Its owner has dismissed it.' ELSE 'A later run has replaced it.' END, NEW."closed_ms");
  RETURN NULL;
END $function$;

-- Defined in 20261225045000_first_runs_by_size, 20261226100000_second_generation
CREATE OR REPLACE FUNCTION public.committee_size(deployment text)
 RETURNS integer
 LANGUAGE sql
 STABLE
AS $function$
  SELECT COALESCE(("signed_act" #>> '{act,terms,committee,n}')::int, jsonb_array_length("signed_act" #> '{act,terms,committee,operators}'), 1)
  FROM "deployment_version" WHERE "deployment_id" = deployment ORDER BY "n" DESC LIMIT 1
$function$;

-- Defined in 20270101000001_charge_transactions
CREATE OR REPLACE FUNCTION public.copy_settlement_fee()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  -- advance_run stores a receipt with the settlement, and then marks its nonce.
  NEW."fee_wei" := (SELECT "gas_used" * "gas_price_wei"::numeric FROM "settlement"
    WHERE ("chain", "account", "nonce", "tx_hash") = (NEW."chain", NEW."address", NEW."nonce", NEW."tx_hash"));
  RETURN NEW;
END $function$;

-- Defined in 20261227020000_admission, 20261229200000_queues, 20270102095000_run_states
CREATE OR REPLACE FUNCTION public.count_backlog(up_to bigint, deployment text DEFAULT NULL::text)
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

-- Defined in 20261221060000_gas_budgets, 20270101000001_charge_transactions
CREATE OR REPLACE FUNCTION public.count_day(chain_id text, at_ms bigint, deployment text, more numeric)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  -- The chain's row is locked first, so that the days of several deployments are never locked in two orders.
  INSERT INTO "spending" AS kept ("chain", "settlements", "gas", "wei", "wei_ever") VALUES (chain_id, 0, 0, 0, GREATEST(more, 0))
    ON CONFLICT ("chain") DO UPDATE SET "wei_ever" = kept."wei_ever" + GREATEST(more - kept."wei_returned", 0),
      "wei_returned" = GREATEST(kept."wei_returned" - more, 0);
  INSERT INTO "spent_day" AS kept ("chain", "day", "deployment_id", "wei")
    VALUES (chain_id, at_ms / 86400000, COALESCE(deployment, 'installation'), more)
    ON CONFLICT ("chain", "day", "deployment_id") DO UPDATE SET "wei" = kept."wei" + EXCLUDED."wei";
END $function$;

-- Defined in 20261225061500_counters
CREATE OR REPLACE FUNCTION public.count_end()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  how TEXT := COALESCE(NEW."data"->>'end', '');
  why TEXT := COALESCE(NEW."data"->>'code', '');
BEGIN
  UPDATE "end_count" SET "runs" = "runs" + 1
    WHERE "id" = (SELECT "id" FROM "end_count" WHERE "status" = how AND "code" = why LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED);
  IF NOT FOUND THEN
    INSERT INTO "end_count" ("id", "status", "code", "runs") VALUES (gen_random_uuid(), how, why, 1);
  END IF;
  RETURN NULL;
END $function$;

-- Defined in 20261220183000_failing, 20261220183001_failing_never_waits, 20261226030527_alerts, 20261230220100_failing_feeds, 20261231110126_mined_outcomes
CREATE OR REPLACE FUNCTION public.count_failing()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM count_outcome(NEW."run_id", NEW."data", NEW."at_ms");
  RETURN NULL;
END $function$;

-- Defined in 20261221060000_gas_budgets, 20261225061600_spending_counters, 20261226170000_requests, 20270101000001_charge_transactions
CREATE OR REPLACE FUNCTION public.count_fee()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM count_day(NEW."chain", NEW."created_ms", NEW."deployment_id", COALESCE(NEW."fee_wei", 0) - COALESCE(OLD."fee_wei", 0));
  RETURN NULL;
END $function$;

-- Defined in 20261231110126_mined_outcomes
CREATE OR REPLACE FUNCTION public.count_mined_run(target text, outcome jsonb, at_ms bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM FROM "run" WHERE "id" = target AND "status" = 'settling' FOR NO KEY UPDATE;
  -- A reorg may have removed a write since the caller read it.
  IF NOT FOUND OR EXISTS (SELECT FROM "settlement" WHERE "run_id" = target AND "status" IN ('signed', 'broadcast')) THEN
    RETURN;
  END IF;
  IF count_outcome(target, outcome, at_ms) THEN
    UPDATE "run" SET "mined_end" = outcome->>'end', "mined_seq" = "last_seq" WHERE "id" = target;
  END IF;
END $function$;

-- Defined in 20261231110126_mined_outcomes
CREATE OR REPLACE FUNCTION public.count_outcome(target text, outcome jsonb, at_ms bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  deployment TEXT;
  run_number INT;
  counted_as TEXT;
  later RECORD;
  how TEXT := outcome->>'end';
  why TEXT := COALESCE(outcome->>'code', '');
  blocked_feeds JSONB := outcome->'blockedFeeds';
  has_failed BOOLEAN := how IN ('failed', 'refused', 'partly_settled') AND blocked_feeds IS NULL;
  ends_streak BOOLEAN;
  is_overtaken BOOLEAN;
BEGIN
  SELECT "deployment_id", "number", "mined_end" INTO deployment, run_number, counted_as FROM "run" WHERE "id" = target;
  IF how = 'cancelled' OR (has_failed AND how = counted_as) THEN
    RETURN TRUE;
  END IF;
  -- A success that waited for finality can end after later runs have failed. It does not end their streak.
  ends_streak := NOT has_failed AND EXISTS (SELECT 1 FROM "failing" WHERE "deployment_id" = deployment AND "first_run_number" <= run_number);
  IF NOT has_failed AND NOT ends_streak AND blocked_feeds IS NULL
      AND NOT EXISTS (SELECT 1 FROM "failing_feeds" WHERE "deployment_id" = deployment) THEN
    RETURN TRUE;
  END IF;
  -- A run that was skipped before its workers agreed, for example by a gas budget, says nothing about the deployment's health.
  IF how = 'skipped' AND NOT EXISTS (SELECT 1 FROM "agreement" WHERE "run_id" = target) THEN
    RETURN TRUE;
  END IF;
  IF NOT pg_try_advisory_xact_lock(hashtextextended('failing:' || deployment, 0)) THEN
    RETURN FALSE;
  END IF;
  is_overtaken := EXISTS (SELECT 1 FROM "failing_feeds" WHERE "deployment_id" = deployment AND "last_run_number" > run_number)
    OR EXISTS (SELECT 1 FROM "run" r WHERE r."deployment_id" = deployment AND r."number" > run_number AND CASE r."status"
      WHEN 'settling' THEN r."mined_end" = 'settled'
      WHEN 'skipped' THEN (SELECT TRUE FROM "agreement" WHERE "run_id" = r."id")
      ELSE r."status" = 'settled' END);
  IF has_failed THEN
    -- A later success has ended the streak that this run belongs to. No later run makes up for a message that was given up.
    IF is_overtaken AND why <> 'effect_failed' THEN
      RETURN TRUE;
    END IF;
    -- The streak shows the reason of its newest run.
    UPDATE "failing" SET "runs" = "runs" + 1, "first_run_number" = LEAST("first_run_number", run_number)
      WHERE "deployment_id" = deployment AND (SELECT "number" FROM "run" WHERE "id" = "last_run_id") > run_number;
    IF NOT FOUND THEN
      INSERT INTO "failing" AS kept ("deployment_id", "runs", "code", "reason", "remedy", "since_ms", "last_run_id", "first_run_number")
        VALUES (deployment, 1, why, COALESCE(outcome->>'reason', ''), COALESCE(outcome->>'remedy', ''), at_ms, target, run_number)
        ON CONFLICT ("deployment_id") DO UPDATE SET
          -- A run that fails again after it was resent counts once.
          "runs" = kept."runs" + (kept."last_run_id" <> EXCLUDED."last_run_id")::int,
          "code" = EXCLUDED."code", "reason" = EXCLUDED."reason", "remedy" = EXCLUDED."remedy", "last_run_id" = EXCLUDED."last_run_id";
    END IF;
    RETURN TRUE;
  END IF;
  -- Only the newest run says which feeds are failing.
  IF blocked_feeds IS NULL THEN
    DELETE FROM "failing_feeds" WHERE "deployment_id" = deployment AND "last_run_number" <= run_number;
  ELSIF NOT is_overtaken THEN
    -- A feed that has no streak yet continues that of the whole deployment, in which it was not written either.
    INSERT INTO "failing_feeds" AS kept ("deployment_id", "streaks", "code", "reason", "remedy", "last_run_id", "last_run_number")
      SELECT deployment, jsonb_object_agg(node, jsonb_build_object(
          'runs', COALESCE((known."streaks"->node->>'runs')::int, whole."runs", 0) + 1,
          'sinceMs', COALESCE((known."streaks"->node->>'sinceMs')::bigint, whole."since_ms", at_ms))),
        why, COALESCE(outcome->>'reason', ''), COALESCE(outcome->>'remedy', ''), target, run_number
      FROM jsonb_array_elements_text(blocked_feeds) AS node LEFT JOIN "failing_feeds" known ON known."deployment_id" = deployment
        LEFT JOIN "failing" whole ON whole."deployment_id" = deployment AND ends_streak
      ON CONFLICT ("deployment_id") DO UPDATE SET
        "streaks" = EXCLUDED."streaks", "code" = EXCLUDED."code", "reason" = EXCLUDED."reason", "remedy" = EXCLUDED."remedy",
        "last_run_id" = EXCLUDED."last_run_id", "last_run_number" = EXCLUDED."last_run_number"
        WHERE kept."last_run_number" < EXCLUDED."last_run_number";
  END IF;
  IF ends_streak THEN
    -- A success in the middle of a streak only ends the part before it.
    SELECT count(*)::int AS runs, min("number") AS first_number, min(COALESCE("ended_ms", "created_ms")) AS since_ms INTO later FROM "run"
      WHERE "deployment_id" = deployment AND "number" > run_number
        AND CASE "status" WHEN 'settling' THEN "mined_end" ELSE "status" END IN ('failed', 'refused', 'partly_settled');
    IF later.runs = 0 THEN
      DELETE FROM "failing" WHERE "deployment_id" = deployment;
    ELSE
      UPDATE "failing" SET "runs" = later.runs, "first_run_number" = later.first_number, "since_ms" = later.since_ms
        WHERE "deployment_id" = deployment;
    END IF;
  END IF;
  RETURN TRUE;
END $function$;

-- Defined in 20261227010000_indexed_claims
CREATE OR REPLACE FUNCTION public.count_scheduled_runs()
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET enable_sort TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  few CONSTANT INT := 1000;
  active BIGINT;
  scheduled BIGINT;
BEGIN
  SELECT count(*), count(*) FILTER (WHERE r."status" IN ('due', 'observing', 'attesting')
      AND (SELECT "next_ms" FROM "trigger_cursor" c WHERE c."deployment_id" = r."deployment_id") IS NOT NULL)
    INTO active, scheduled
    FROM (SELECT "deployment_id", "status" FROM "run" WHERE "ended_ms" IS NULL ORDER BY "deployment_id" LIMIT few) AS r;
  IF active < few THEN
    RETURN scheduled;
  END IF;
  RETURN (SELECT count(*) FROM "trigger_cursor" c
    CROSS JOIN LATERAL (SELECT "status" FROM "run" WHERE "deployment_id" = c."deployment_id" AND "ended_ms" IS NULL OFFSET 0) AS r
    WHERE c."next_ms" IS NOT NULL AND r."status" IN ('due', 'observing', 'attesting'));
END $function$;

-- Defined in 20261218011500_lists_over_history, 20261221060000_gas_budgets, 20261225061600_spending_counters, 20270101000001_charge_transactions
CREATE OR REPLACE FUNCTION public.count_spending()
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

-- Defined in 20261225070200_usage, 20261226031048_failed_deliveries
CREATE OR REPLACE FUNCTION public.count_usage(most integer)
 RETURNS integer
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  new_runs INT;
BEGIN
  PERFORM pg_advisory_xact_lock(hashtextextended('usage', 0));
  WITH fresh AS (
    SELECT r.* FROM "deployment" d LEFT JOIN "usage" u ON u."deployment_id" = d."id" CROSS JOIN LATERAL (
      SELECT "id", "deployment_id", "number", "version", "status", "created_ms", "ended_ms" FROM "run"
      WHERE "deployment_id" = d."id" AND "number" > COALESCE(u."counted", 0) ORDER BY "number" LIMIT most) AS r
    LIMIT most
  ), seen AS (
    SELECT * FROM fresh
    UNION ALL
    SELECT r.* FROM "usage" u CROSS JOIN LATERAL unnest(u."unended") AS waiting("number") CROSS JOIN LATERAL (
      SELECT "id", "deployment_id", "number", "version", "status", "created_ms", "ended_ms" FROM "run"
      WHERE "deployment_id" = u."deployment_id" AND "number" = waiting."number" LIMIT 1) AS r
    WHERE u."unended" <> '{}'
  ), ended AS (
    -- Workers are at a run from their draw to their last word. Of a run whose details are cleared, only the time to its agreement is known.
    SELECT r.*, (r."ended_ms" / 86400000)::int AS "day", COALESCE(e."code", '') AS "code",
      (SELECT (v."signed_act"#>>'{act,terms,committee,n}')::int FROM "deployment_version" v
        WHERE v."deployment_id" = r."deployment_id" AND v."n" = r."version")
        * GREATEST(0, COALESCE(e."ms", (SELECT a."created_ms" - r."created_ms" FROM "agreement" a WHERE a."run_id" = r."id"))) AS "worker_ms"
    FROM seen r CROSS JOIN LATERAL (
      SELECT max("at_ms") FILTER (WHERE "type" IN ('observation.received', 'agreement.refused', 'attestation.received'))
          - min("at_ms") FILTER (WHERE "type" = 'committee.ready') AS "ms",
        (array_agg("data"->>'code' ORDER BY "seq" DESC) FILTER (WHERE "type" = 'run.ended'))[1] AS "code"
      FROM "event" WHERE "run_id" = r."id") AS e
    WHERE r."ended_ms" IS NOT NULL
  ), days AS (
    INSERT INTO "usage_day" AS kept ("day", "deployment_id", "runs", "failed", "worker_ms")
      SELECT "day", "deployment_id", count(*), count(*) FILTER (WHERE "status" IN ('failed', 'refused', 'partly_settled')), COALESCE(sum("worker_ms"), 0)
      FROM ended GROUP BY 1, 2
      ON CONFLICT ("day", "deployment_id") DO UPDATE SET
        "runs" = kept."runs" + EXCLUDED."runs", "failed" = kept."failed" + EXCLUDED."failed", "worker_ms" = kept."worker_ms" + EXCLUDED."worker_ms"
  ), reasons AS (
    INSERT INTO "reason_day" AS kept ("day", "deployment_id", "kind", "code", "times", "last_ms", "run_number")
      SELECT "day", "deployment_id", "status", "code", count(*), max("ended_ms"), max("number") FROM ended WHERE "status" <> 'settled' GROUP BY 1, 2, 3, 4
      ON CONFLICT ("day", "deployment_id", "kind", "code") DO UPDATE SET "times" = kept."times" + EXCLUDED."times",
        "last_ms" = GREATEST(kept."last_ms", EXCLUDED."last_ms"), "run_number" = GREATEST(kept."run_number", EXCLUDED."run_number")
  ), totals AS (
    INSERT INTO "usage" AS kept ("deployment_id", "counted", "unended", "bytes")
      SELECT "deployment_id", max("number"), COALESCE(array_agg("number") FILTER (WHERE "ended_ms" IS NULL), '{}'),
        COALESCE(sum(run_bytes("id")) FILTER (WHERE "ended_ms" IS NOT NULL), 0)
      FROM seen GROUP BY 1
      ON CONFLICT ("deployment_id") DO UPDATE SET
        "counted" = GREATEST(kept."counted", EXCLUDED."counted"), "unended" = EXCLUDED."unended", "bytes" = kept."bytes" + EXCLUDED."bytes"
  )
  SELECT count(*) INTO new_runs FROM fresh;
  RETURN new_runs;
END $function$;

-- Defined in 00000000000000_init, 20261220170000_driven_runs, 20261226032140_effect_retries, 20261229200000_queues, 20261231105000_delivery_policy, 20270102095000_run_states
CREATE OR REPLACE FUNCTION public.create_run(change jsonb)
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

-- Defined in 20270105120540_failovers
CREATE OR REPLACE FUNCTION public.current_timeline()
 RETURNS jsonb
 LANGUAGE plpgsql
AS $function$
DECLARE
  system_id TEXT;
BEGIN
  BEGIN
    SELECT system_identifier::TEXT INTO system_id FROM pg_control_system();
  EXCEPTION WHEN OTHERS THEN
    system_id := NULL;
  END;
  RETURN jsonb_build_object('system', system_id, 'id', left(pg_walfile_name(pg_current_wal_lsn()), 8));
EXCEPTION WHEN OTHERS THEN
  RETURN NULL;
END
$function$;

-- Defined in 20261227010000_indexed_claims
CREATE OR REPLACE FUNCTION public.dequeue_deployment(target text, now_ms bigint, absurd_ms bigint, recheck_ms bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  next_ms BIGINT := now_ms;
BEGIN
  -- With this lock, no run is being inserted that the next statement would miss.
  PERFORM FROM "deployment" WHERE "id" = target FOR UPDATE SKIP LOCKED;
  IF FOUND THEN
    SELECT "wake_ms" INTO next_ms FROM "run"
      WHERE CASE WHEN "status" = 'due' THEN hashtextextended("deployment_id", 0) ELSE 0 END = hashtextextended(target, 0)
        AND "wake_ms" IS NOT NULL
      ORDER BY "wake_ms", "number" LIMIT 1;
  END IF;
  IF next_ms IS NULL THEN
    DELETE FROM "queued_deployment" WHERE "deployment_id" = target;
  ELSE
    UPDATE "queued_deployment" SET "tag" = NULL, "since_ms" = CASE WHEN next_ms > now_ms AND next_ms <= absurd_ms THEN next_ms ELSE recheck_ms END
      WHERE "deployment_id" = target;
  END IF;
END $function$;

-- Defined in 20270101000007_pruned_events, 20270102095000_run_states
CREATE OR REPLACE FUNCTION public.end_parked_run(target text, why text, at_ms bigint)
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

-- Defined in 20261229200000_queues
CREATE OR REPLACE FUNCTION public.first_turn(deployment text)
 RETURNS text
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
AS $function$
BEGIN
  RETURN (SELECT "turn" FROM "run" WHERE "deployment_id" = deployment AND "turn" IN ('active', 'waiting') ORDER BY "turn", "number" LIMIT 1);
END $function$;

-- Defined in 20261227010000_indexed_claims, 20261231105000_delivery_policy, 20270102095000_run_states
CREATE OR REPLACE FUNCTION public.has_active_run(deployment text)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
AS $function$
BEGIN
  RETURN EXISTS (SELECT FROM "run" r WHERE "deployment_id" = deployment AND blocks_later_runs(r));
END $function$;

-- Defined in 20270102095000_run_states
CREATE OR REPLACE FUNCTION public.has_only_effects_left(r run)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT (r."waits_for" = ANY('{write_result,effect_attempt,effect_retry}')) IS TRUE
$function$;

-- Defined in 20261229051000_deleted_runs
CREATE OR REPLACE FUNCTION public.is_dated_trigger(trigger_key text, due_ms bigint)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT starts_with(trigger_key, 'act:') OR trigger_key = split_part(trigger_key, ':', 1) || ':' || due_ms::text
$function$;

-- Defined in 20261229200000_queues
CREATE OR REPLACE FUNCTION public.is_queue_full(deployment text, max_length integer)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
AS $function$
BEGIN
  IF ((SELECT max("number") - min("number") + 1 FROM "run" WHERE "deployment_id" = deployment AND "turn" = 'waiting') >= max_length) IS NOT TRUE THEN
    RETURN FALSE;
  END IF;
  RETURN EXISTS (SELECT FROM "run" WHERE "deployment_id" = deployment AND "turn" = 'waiting' OFFSET max_length - 1);
END $function$;

-- Defined in 20261227010000_indexed_claims
CREATE OR REPLACE FUNCTION public.is_unclaimed(run_id text)
 RETURNS boolean
 LANGUAGE sql
AS $function$
  SELECT CASE WHEN pg_try_advisory_lock_shared(hashtextextended(run_id, 1)) THEN pg_advisory_unlock_shared(hashtextextended(run_id, 1)) ELSE FALSE END
$function$;

-- Defined in 20261225110000_chain_triggers, 20261226170000_requests, 20261231105000_delivery_policy
CREATE OR REPLACE FUNCTION public.keep_sighted(changes jsonb)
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

-- Defined in 20270102095000_run_states
CREATE OR REPLACE FUNCTION public.kind_of_run(r run)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT COALESCE(r."kind", classify_run(r."trigger_key", r."act", r."input", r."turn" IS NOT NULL, r."status" = 'skipped' AND r."last_seq" = 2))
$function$;

-- Defined in 20270105050000_payments
CREATE OR REPLACE FUNCTION public.lock_payments(deployment text)
 RETURNS void
 LANGUAGE sql
AS $function$
  SELECT pg_advisory_xact_lock(hashtextextended('payments/' || deployment, 0))
$function$;

-- Defined in 20261227020000_admission
CREATE OR REPLACE FUNCTION public.log_messages(entries jsonb, max_kept integer)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  -- Processes take turns, so that they cannot deadlock on each other's rows. No request waits for this.
  PERFORM pg_advisory_xact_lock(hashtextextended('log_messages', 0));
  WITH arrived AS (
    SELECT * FROM jsonb_to_recordset(entries) AS entry("deployment" TEXT, "key" TEXT, "outcome" TEXT, "code" TEXT, "reason" TEXT,
      "remedy" TEXT, "run" TEXT, "times" INT, "isTest" BOOLEAN, "atMs" BIGINT)
  ), counted AS (
    INSERT INTO "reason_day" AS kept ("day", "deployment_id", "kind", "code", "times", "last_ms", "words")
      SELECT "atMs" / 86400000, "deployment", 'message', "code", sum("times"), max("atMs"),
        (array_agg(jsonb_build_object('reason', "reason", 'remedy', "remedy") ORDER BY "atMs" DESC))[1]
      FROM arrived WHERE "outcome" = 'refused' GROUP BY 1, 2, 4 ORDER BY 1, 2, 4
      ON CONFLICT ("day", "deployment_id", "kind", "code") DO UPDATE SET "times" = kept."times" + EXCLUDED."times",
        "last_ms" = GREATEST(kept."last_ms", EXCLUDED."last_ms"), "words" = EXCLUDED."words"
  )
  INSERT INTO "received_message" AS kept ("deployment_id", "key", "outcome", "code", "reason", "remedy", "run_id", "times", "is_test", "at_ms")
    SELECT "deployment", "key", "outcome", "code", "reason", "remedy", "run", "times", "isTest", "atMs" FROM arrived
    ON CONFLICT ("deployment_id", "key") DO UPDATE SET "times" = kept."times" + EXCLUDED."times", "at_ms" = GREATEST(kept."at_ms", EXCLUDED."at_ms"),
      "reason" = EXCLUDED."reason", "remedy" = EXCLUDED."remedy", "is_test" = EXCLUDED."is_test";
  DELETE FROM "received_message" WHERE ("deployment_id", "key") IN (
    SELECT "deployment_id", "key" FROM (
      SELECT "deployment_id", "key", row_number() OVER (PARTITION BY "deployment_id", "outcome" = 'refused' ORDER BY "at_ms" DESC, "key") AS place
      FROM "received_message" WHERE "deployment_id" = ANY(ARRAY(SELECT DISTINCT e->>'deployment' FROM jsonb_array_elements(entries) AS e))
    ) AS ranked WHERE place > max_kept);
END $function$;

-- Defined in 20261220170000_driven_runs, 20261221060000_gas_budgets
CREATE OR REPLACE FUNCTION public.mark_nonces(marks jsonb)
 RETURNS void
 LANGUAGE sql
AS $function$
  UPDATE "nonce" AS n SET "status" = m."status", "tx_hash" = m."txHash", "block_number" = m."blockNumber", "block_hash" = m."blockHash",
    "fee_wei" = m."feeWei"
  FROM jsonb_to_recordset(marks) AS m("chain" TEXT, "address" TEXT, "nonce" INT, "status" TEXT, "txHash" TEXT, "blockNumber" BIGINT,
    "blockHash" TEXT, "feeWei" NUMERIC)
  WHERE n."chain" = m."chain" AND n."address" = m."address" AND n."nonce" = m."nonce"
$function$;

-- Defined in 20261220180000_schedule_in_batches, 20261220180001_clock_was_ahead, 20261220180002_wait_for_room, 20270102100505_paydays
CREATE OR REPLACE FUNCTION public.move_cursors(moves jsonb, at_ms bigint)
 RETURNS SETOF text
 LANGUAGE plpgsql
AS $function$
DECLARE
  move JSONB;
  run JSONB;
  outcome TEXT;
BEGIN
  FOR move IN SELECT * FROM jsonb_array_elements(moves) LOOP
    PERFORM 1 FROM "deployment" d JOIN "trigger_cursor" c ON c."deployment_id" = d."id"
      WHERE d."id" = move->>'deployment' AND d."status" = 'running' AND d."version" = (move->>'version')::int
        AND c."next_ms" = (move->>'seenMs')::bigint
      FOR UPDATE SKIP LOCKED;
    CONTINUE WHEN NOT FOUND;
    outcome := 'none';
    FOR run IN SELECT * FROM jsonb_array_elements(move->'runs') LOOP
      outcome := create_run(run);
      EXIT WHEN outcome <> 'busy';
    END LOOP;
    CONTINUE WHEN outcome = 'busy';
    IF move ? 'paydays' THEN
      INSERT INTO "payday" AS kept ("deployment_id", "from_ms", "until_ms", "version", "cause")
        SELECT move->>'deployment', p."fromMs", p."untilMs", (move->>'version')::int, p."cause"
        FROM jsonb_to_recordset(move->'paydays') AS p("fromMs" BIGINT, "untilMs" BIGINT, "cause" TEXT)
        ON CONFLICT ("deployment_id", "from_ms") DO UPDATE SET "until_ms" = GREATEST(kept."until_ms", EXCLUDED."until_ms");
    END IF;
    -- A check that was kept while the clock was ahead would make all checks until then look old.
    UPDATE "trigger_cursor" SET "last_ms" = at_ms, "next_ms" = (move->>'nextMs')::bigint, "waits_ms" = (move->>'waitsMs')::bigint,
        "wake_ms" = CASE WHEN "wake_ms" <= at_ms THEN "wake_ms" END
      WHERE "deployment_id" = move->>'deployment';
    RETURN NEXT move->>'deployment';
  END LOOP;
END $function$;

-- Defined in 20261227100000_publications
CREATE OR REPLACE FUNCTION public.publish_ended_run()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  publisher TEXT;
BEGIN
  SELECT "owner" INTO publisher FROM "auto_publish" WHERE "deployment_id" = NEW."deployment_id";
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  IF NOT queue_publication(NEW."deployment_id", NEW."id", 'evidence', publisher, NEW."version", TRUE, LEAST(NEW."ended_ms", clock_ms())) THEN
    -- Runs end in group commits, which could deadlock if they waited for this row.
    UPDATE "auto_publish" SET "overflow_ms" = NEW."ended_ms" WHERE "deployment_id" = (
      SELECT "deployment_id" FROM "auto_publish" WHERE "deployment_id" = NEW."deployment_id" FOR NO KEY UPDATE SKIP LOCKED);
  END IF;
  RETURN NULL;
END $function$;

-- Defined in 20261227010000_indexed_claims
CREATE OR REPLACE FUNCTION public.queue_deployment()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
AS $function$
DECLARE
  queued "queued_deployment"%ROWTYPE;
BEGIN
  SELECT * INTO queued FROM "queued_deployment" WHERE "deployment_id" = NEW."deployment_id";
  IF NOT FOUND OR (queued."tag" IS NULL AND queued."since_ms" > NEW."wake_ms") THEN
    INSERT INTO "queued_deployment" AS kept ("deployment_id", "since_ms") VALUES (NEW."deployment_id", NEW."wake_ms")
      ON CONFLICT ("deployment_id") DO UPDATE SET "since_ms" = LEAST(kept."since_ms", EXCLUDED."since_ms");
  END IF;
  RETURN NULL;
END $function$;

-- Defined in 20261227100000_publications
CREATE OR REPLACE FUNCTION public.queue_publication(p_deployment text, p_subject text, p_kind text, p_owner text, p_version integer, p_is_automatic boolean, p_at_ms bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
AS $function$
DECLARE
  max_backlog CONSTANT INT := 1000;
BEGIN
  IF (SELECT count(*) FROM "publication" WHERE "deployment_id" = p_deployment AND "uri" = '' AND "subject" <> p_subject) >= max_backlog THEN
    RETURN FALSE;
  END IF;
  INSERT INTO "publication" AS queued ("deployment_id", "subject", "kind", "owner", "version", "is_automatic", "next_ms", "queued_ms", "updated_ms")
    VALUES (p_deployment, p_subject, p_kind, p_owner, p_version, p_is_automatic, p_at_ms, p_at_ms, p_at_ms)
    ON CONFLICT ("deployment_id", "subject", "uri") DO UPDATE SET "status" = 'pending', "tries" = 0, "claim" = NULL, "problem" = NULL,
      "version" = p_version, "is_automatic" = queued."is_automatic" AND p_is_automatic, "next_ms" = p_at_ms, "queued_ms" = p_at_ms,
      "updated_ms" = p_at_ms;
  PERFORM pg_notify('phat_publications', '');
  RETURN TRUE;
END $function$;

-- Defined in 20261226031048_failed_deliveries
CREATE OR REPLACE FUNCTION public.recount_run()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  is_reopened BOOLEAN := NEW."ended_ms" IS NULL;
  how TEXT := CASE WHEN is_reopened THEN OLD."status" ELSE NEW."status" END;
  end_day INT := COALESCE(NEW."ended_ms", OLD."ended_ms") / 86400000;
  failures INT := (how IN ('failed', 'refused', 'partly_settled'))::int;
  why TEXT;
BEGIN
  -- A run that is not counted while it is active cannot become counted, so only reopening has to wait for `count_usage`.
  IF is_reopened THEN
    PERFORM pg_advisory_xact_lock(hashtextextended('usage', 0));
  END IF;
  IF EXISTS (SELECT 1 FROM "usage" WHERE "deployment_id" = NEW."deployment_id" AND NEW."number" <= "counted" AND NEW."number" <> ALL ("unended")) THEN
    PERFORM pg_advisory_xact_lock(hashtextextended('usage', 0));
    SELECT COALESCE("data"->>'code', '') INTO why FROM "event" WHERE "run_id" = NEW."id" AND "type" = 'run.ended' ORDER BY "seq" DESC LIMIT 1;
    IF is_reopened THEN
      UPDATE "usage_day" SET "runs" = "runs" - 1, "failed" = "failed" - failures WHERE ("day", "deployment_id") = (end_day, NEW."deployment_id");
      DELETE FROM "reason_day" WHERE ("day", "deployment_id", "kind", "code") = (end_day, NEW."deployment_id", how, why) AND "times" = 1;
      -- The page's example must be a run that still has this end.
      UPDATE "reason_day" SET "times" = "times" - 1, "run_number" = CASE WHEN "run_number" <> NEW."number" THEN "run_number" ELSE (
          SELECT r."number" FROM (SELECT "id", "number" FROM "run" WHERE "deployment_id" = NEW."deployment_id" AND "status" = how
            ORDER BY "created_ms" DESC LIMIT 100) AS r
          WHERE EXISTS (SELECT 1 FROM "event" WHERE "run_id" = r."id" AND "type" = 'run.ended' AND COALESCE("data"->>'code', '') = why)
          ORDER BY r."number" DESC LIMIT 1) END
        WHERE ("day", "deployment_id", "kind", "code") = (end_day, NEW."deployment_id", how, why);
    ELSE
      INSERT INTO "usage_day" AS kept ("day", "deployment_id", "runs", "failed", "worker_ms") VALUES (end_day, NEW."deployment_id", 1, failures, 0)
        ON CONFLICT ("day", "deployment_id") DO UPDATE SET "runs" = kept."runs" + 1, "failed" = kept."failed" + failures;
      INSERT INTO "reason_day" AS kept ("day", "deployment_id", "kind", "code", "times", "last_ms", "run_number")
        SELECT end_day, NEW."deployment_id", how, COALESCE(why, ''), 1, NEW."ended_ms", NEW."number" WHERE how <> 'settled'
        ON CONFLICT ("day", "deployment_id", "kind", "code") DO UPDATE SET "times" = kept."times" + 1,
          "last_ms" = GREATEST(kept."last_ms", EXCLUDED."last_ms"), "run_number" = GREATEST(kept."run_number", EXCLUDED."run_number");
    END IF;
  END IF;
  IF EXISTS (SELECT 1 FROM "agreement" WHERE "run_id" = NEW."id" AND "judged") THEN
    UPDATE "run_tally" SET "runs" = "runs" - 1 WHERE ("deployment_id", "status") = (NEW."deployment_id", OLD."status") AND "runs" > 0;
    IF FOUND THEN
      INSERT INTO "run_tally" AS tally ("deployment_id", "status", "runs") VALUES (NEW."deployment_id", NEW."status", 1)
        ON CONFLICT ("deployment_id", "status") DO UPDATE SET "runs" = tally."runs" + 1;
    END IF;
  END IF;
  RETURN NULL;
END $function$;

-- Defined in 20261226041454_recount_writes, 20261227070000_lighter_settlements
CREATE OR REPLACE FUNCTION public.recount_write()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  was_mined BOOLEAN;
  is_mined BOOLEAN;
  old_gas BIGINT;
  new_gas BIGINT;
BEGIN
  -- Almost every settlement changes only before its run is added to the totals.
  IF NOT EXISTS (SELECT 1 FROM "agreement" WHERE "run_id" = NEW."run_id" AND "judged") THEN
    RETURN NULL;
  END IF;
  was_mined := OLD."gas_used" IS NOT NULL AND OLD."status" IN ('included', 'final');
  is_mined := NEW."gas_used" IS NOT NULL AND NEW."status" IN ('included', 'final');
  -- A redelivery clears the gas of the first transaction from the row, but that gas was spent.
  old_gas := CASE WHEN was_mined AND NEW."gas_used" IS NOT NULL THEN OLD."gas_used" ELSE 0 END;
  new_gas := CASE WHEN is_mined THEN NEW."gas_used" ELSE 0 END;
  INSERT INTO "write_tally" AS tally ("deployment_id", "chain", "values", "gas", "wei")
    SELECT r."deployment_id", NEW."chain",
      (is_mined AND NEW."delivered" IS NOT FALSE)::int - (was_mined AND OLD."delivered" IS NOT FALSE)::int, new_gas - old_gas,
      new_gas * COALESCE(NEW."gas_price_wei", '0')::numeric - old_gas * COALESCE(OLD."gas_price_wei", '0')::numeric
    FROM "run" r WHERE r."id" = NEW."run_id"
    ON CONFLICT ("deployment_id", "chain") DO UPDATE SET
      "values" = tally."values" + EXCLUDED."values", "gas" = tally."gas" + EXCLUDED."gas", "wei" = tally."wei" + EXCLUDED."wei";
  RETURN NULL;
END $function$;

-- Defined in 20270105050000_payments
CREATE OR REPLACE FUNCTION public.release_payments()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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

-- Defined in 20261227030000_host_limits
CREATE OR REPLACE FUNCTION public.reserve_host_turns(p_slot integer, p_holder text, p_every_us double precision, p_burst double precision, p_max_waits_us double precision[], p_unspent double precision, p_kept double precision, p_spent_ago_us double precision, p_wanted double precision, p_lease_us double precision, p_now_us double precision)
 RETURNS TABLE(waits_us double precision[], leased double precision, processes integer)
 LANGUAGE plpgsql
AS $function$
DECLARE
  stored host_limit;
  lease record;
  now_us float8;
  shift_us float8;
  busy_us float8;
  held_us float8 := 0;
  max_wait_us float8;
  wait_us float8;
  live jsonb := '{}';
BEGIN
  SELECT * INTO stored FROM host_limit WHERE slot = p_slot FOR UPDATE;
  IF NOT FOUND THEN
    INSERT INTO host_limit VALUES (p_slot, 0, 0, '{}') ON CONFLICT (slot) DO UPDATE SET slot = p_slot RETURNING * INTO stored;
  END IF;
  now_us := coalesce(p_now_us, extract(epoch FROM clock_timestamp()) * 1000000);
  -- If the clock was set back, the stored times move back with it.
  shift_us := least(0, now_us - stored.updated_us);
  busy_us := stored.busy_until_us + shift_us;
  waits_us := '{}';
  leased := 0;
  processes := 1;

  FOR lease IN
    SELECT key AS holder, (value->>0)::float8 AS amount_us, (value->>1)::float8 + shift_us AS until_us FROM jsonb_each(stored.leases)
  LOOP
    IF lease.holder = p_holder THEN
      leased := least(p_kept, floor(lease.amount_us / p_every_us));
      IF lease.amount_us > p_unspent * p_every_us THEN
        busy_us := greatest(busy_us, now_us - p_spent_ago_us) + lease.amount_us - p_unspent * p_every_us;
      END IF;
    ELSIF lease.until_us > now_us THEN
      held_us := held_us + lease.amount_us;
      processes := processes + 1;
      live := live || jsonb_build_object(lease.holder, ARRAY[lease.amount_us::bigint, lease.until_us::bigint]);
    ELSIF lease.amount_us > 0 THEN
      -- The holder of an expired lease may have spent all of it at the last moment.
      busy_us := greatest(busy_us, lease.until_us) + lease.amount_us;
    END IF;
  END LOOP;
  held_us := held_us + leased * p_every_us;

  FOREACH max_wait_us IN ARRAY p_max_waits_us LOOP
    wait_us := greatest(0, greatest(busy_us, now_us) - now_us + held_us - (p_burst - 1) * p_every_us);
    IF wait_us > 0 AND wait_us >= max_wait_us THEN
      wait_us := NULL;
    ELSE
      busy_us := greatest(busy_us, now_us + wait_us) + p_every_us;
    END IF;
    waits_us := array_append(waits_us, wait_us);
  END LOOP;

  -- Only tokens that are available now are leased. All leases together leave half of the burst, and at least one token, so that idle or
  -- dead holders never lower the rate.
  leased := leased + greatest(0, floor(least(
    p_wanted - leased,
    p_burst - (greatest(busy_us, now_us) - now_us + held_us) / p_every_us,
    least(p_burst / 2, p_burst - 1) - held_us / p_every_us
  )));
  UPDATE host_limit SET busy_until_us = busy_us, updated_us = now_us,
    leases = live || jsonb_build_object(p_holder, ARRAY[(leased * p_every_us)::bigint, (now_us + p_lease_us)::bigint])
  WHERE slot = p_slot;
  RETURN NEXT;
END $function$;

-- Defined in 20261220170000_driven_runs, 20261226031048_failed_deliveries, 20261227070000_lighter_settlements, 20261231110153_nonce_deployments
CREATE OR REPLACE FUNCTION public.reserve_nonces(chain_id text, account_address text, first integer, calls jsonb)
 RETURNS jsonb
 LANGUAGE plpgsql
AS $function$
DECLARE
  upcoming INT;
  call JSONB;
  s JSONB;
  at_ms BIGINT;
  place INT := 0;
BEGIN
  SELECT "next_nonce" INTO upcoming FROM "account" WHERE "chain" = chain_id AND "address" = account_address FOR UPDATE;
  IF upcoming IS NULL OR upcoming <> first THEN
    RETURN jsonb_build_object('next', upcoming);
  END IF;
  FOR call IN SELECT * FROM jsonb_array_elements(calls) LOOP
    at_ms := (call->>'atMs')::bigint;
    INSERT INTO "nonce" ("chain", "address", "nonce", "purpose", "ref", "status", "to", "data", "created_ms", "deployment_id")
      VALUES (chain_id, account_address, first + place, call->>'purpose', call->>'ref', 'open', call->>'to', call->>'data', at_ms,
        call->>'deployment')
      ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
      RAISE EXCEPTION 'taken' USING ERRCODE = 'PH001';
    END IF;
    INSERT INTO "tx" ("hash", "chain", "address", "nonce", "raw", "gas", "signed_at_block", "max_fee_per_gas_wei", "max_priority_fee_per_gas_wei",
        "created_ms")
      VALUES (call->>'hash', chain_id, account_address, first + place, call->>'raw', call->>'gas', (call->>'signedAtBlock')::bigint,
        call->>'maxFeePerGasWei', call->>'maxPriorityFeePerGasWei', at_ms);
    IF call ? 'settlement' THEN
      s := call->'settlement';
      -- Lock the run before its settlement, as every other function does.
      IF NOT advance_run(call->'change') THEN
        RAISE EXCEPTION 'taken' USING ERRCODE = 'PH001';
      END IF;
      -- A slot is only signed again after its transaction reverted or its delivery failed. The calldata is stored with the nonce.
      INSERT INTO "settlement" ("run_id", "slot", "chain", "account", "nonce", "anchor", "receiver", "payload", "report", "data",
          "status", "tx_hash", "valid_until_ms", "created_ms", "updated_ms")
        VALUES (s->>'run', (s->>'slot')::int, chain_id, account_address, first + place, s->>'anchor', s->>'receiver', s->>'payload', s->'report',
          '0x', 'signed', call->>'hash', (s->>'validUntilMs')::bigint, at_ms, at_ms)
        ON CONFLICT DO NOTHING;
      IF NOT FOUND THEN
        UPDATE "settlement" SET "chain" = chain_id, "account" = account_address, "nonce" = first + place,
            "status" = 'signed', "tx_hash" = call->>'hash', "block_number" = NULL, "block_hash" = NULL, "updated_ms" = at_ms,
            "gas_used" = CASE WHEN "status" = 'final' THEN NULL ELSE "gas_used" END,
            "gas_price_wei" = CASE WHEN "status" = 'final' THEN NULL ELSE "gas_price_wei" END
          WHERE "run_id" = s->>'run' AND "slot" = (s->>'slot')::int AND ("status" = 'reverted' OR ("status" = 'final' AND NOT "delivered"));
        IF NOT FOUND THEN
          RAISE EXCEPTION 'taken' USING ERRCODE = 'PH001';
        END IF;
      END IF;
    END IF;
    place := place + 1;
  END LOOP;
  UPDATE "account" SET "next_nonce" = first + place WHERE "chain" = chain_id AND "address" = account_address;
  -- Wake the chain's transaction monitor.
  PERFORM pg_notify('phat_chains', chain_id);
  RETURN jsonb_build_object('next', first + place, 'done', TRUE);
EXCEPTION WHEN SQLSTATE 'PH001' THEN
  RETURN jsonb_build_object('taken', place);
END $function$;

-- Defined in 20261225070200_usage, 20261227070000_lighter_settlements, 20261229050000_packed_runs
CREATE OR REPLACE FUNCTION public.run_bytes(run_key text)
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
BEGIN
  RETURN (SELECT sum("size") FROM (
    SELECT 1000 + pg_column_size("input") + COALESCE(pg_column_size("act"), 0) + COALESCE(pg_column_size("prepared"), 0) AS "size"
      FROM "run" WHERE "id" = run_key
    UNION ALL SELECT 250 + pg_column_size("data") FROM "event" WHERE "run_id" = run_key
    UNION ALL SELECT 520 + pg_column_size("body") + pg_column_size("exchanges") + pg_column_size("trace") FROM "observation" WHERE "run_id" = run_key
    UNION ALL SELECT 300 + pg_column_size("agreement") FROM "agreement" WHERE "run_id" = run_key
    UNION ALL SELECT 530 FROM "attestation" WHERE "run_id" = run_key
    -- The settlement's estimate below includes the row of a transaction, which takes about as much as the overhead of this row.
    UNION ALL SELECT COALESCE(pg_column_size("details"), 0) + pg_column_size("kept") FROM "packed_run" WHERE "run_id" = run_key
    -- The nonce and its transaction hold the calldata, and an older settlement has a third copy.
    UNION ALL SELECT 2000 + pg_column_size(s."report") + 3 * pg_column_size(s."data") + COALESCE((
        SELECT 2 * pg_column_size(n."data") FROM "nonce" n
        WHERE s."data" = '0x' AND (n."chain", n."address", n."nonce") = (s."chain", s."account", s."nonce")), 0)
      FROM "settlement" s WHERE s."run_id" = run_key) AS sizes);
END $function$;

-- Defined in 20261225110000_chain_triggers
CREATE OR REPLACE FUNCTION public.run_sighted(seen jsonb, run jsonb)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT still_follows(seen) THEN
    RETURN false;
  END IF;
  IF run IS NOT NULL THEN
    IF create_run(run) = 'busy' THEN
      RETURN false;
    END IF;
  END IF;
  UPDATE "sighting" SET "input" = NULL WHERE "deployment_id" = seen->>'deployment' AND "key" = seen->>'key';
  RETURN true;
END $function$;

-- Defined in 20261229200000_queues, 20261231105000_delivery_policy, 20270102095000_run_states, 20270102100524_pay_lists, 20270105050000_payments
CREATE OR REPLACE FUNCTION public.set_open_items(target text, deployment text, number integer, items jsonb, at_ms bigint, sent bigint DEFAULT NULL::bigint, scope text DEFAULT NULL::text)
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

-- Defined in 20261229051000_deleted_runs
CREATE OR REPLACE FUNCTION public.skip_deleted_run()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
AS $function$
BEGIN
  RETURN CASE WHEN NOT EXISTS (SELECT FROM "deleted_run" WHERE "id" = NEW."id") THEN NEW END;
END $function$;

-- Defined in 20261231040000_proposals
CREATE OR REPLACE FUNCTION public.skip_reserved_nonce()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF (SELECT bool_and("signed"->'act' <> NEW."act" OR "withdrawn_ms" IS NOT NULL) FROM "proposal"
      WHERE "owner_key" = NEW."owner_key" AND "nonce" = NEW."nonce" AND "expiry_ms" > NEW."created_ms") THEN
    RETURN NULL;
  END IF;
  RETURN NEW;
END $function$;

-- Defined in 20261221005500_fair_queue
CREATE OR REPLACE FUNCTION public.stake_weight(stake_pha bigint)
 RETURNS double precision
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT LEAST(GREATEST(stake_pha::numeric * 100, 1), 4294967295)::double precision
$function$;

-- Defined in 20261220181000_start_runs, 20261227020000_admission, 20261229200000_queues
CREATE OR REPLACE FUNCTION public.start_run(start jsonb, backlog integer)
 RETURNS text
 LANGUAGE plpgsql
AS $function$
DECLARE
  new_run JSONB := start->'run';
  limits JSONB := start->'limits';
  target TEXT := new_run->>'deployment';
  this_minute INT := (new_run->>'atMs')::bigint / 60000;
  max_backlog BIGINT := limits->>'maxBacklog';
  reserve BIGINT;
  own_subject TEXT := 'deployment:' || target;
  owner_subject TEXT;
  own_runs INT;
  owner_runs INT;
  outcome TEXT;
BEGIN
  SELECT 'owner:' || "owner_key" INTO owner_subject FROM "deployment"
    WHERE "id" = target AND "status" = 'running' AND "version" = (new_run->>'version')::int FOR UPDATE;
  IF NOT FOUND THEN
    RETURN 'stale';
  END IF;
  -- A duplicate gets its run whatever the limits, and whether or not another run is active. A run's id is the hash of its deployment and
  -- trigger key. A search by those two can get a cached plan that reads all runs of the deployment.
  IF EXISTS (SELECT FROM "run" WHERE "id" = new_run->>'run') THEN
    RETURN 'exists';
  END IF;
  IF limits IS NOT NULL THEN
    -- This lock protects the owner's count, and the deployment's row lock protects the deployment's.
    PERFORM pg_advisory_xact_lock(hashtextextended(owner_subject, 0));
    SELECT (SELECT "runs" FROM "run_count" WHERE "subject" = own_subject AND "minute" = this_minute),
      (SELECT "runs" FROM "run_count" WHERE "subject" = owner_subject AND "minute" = this_minute) INTO own_runs, owner_runs;
    IF own_runs >= (limits->>'perTrigger')::bigint THEN
      RETURN 'trigger_limit';
    ELSIF own_runs >= (limits->>'perDeployment')::bigint THEN
      RETURN 'deployment_limit';
    ELSIF owner_runs >= (limits->>'perOwner')::bigint THEN
      RETURN 'owner_limit';
    END IF;
    IF new_run ? 'queue' AND is_queue_full(target, (limits->>'maxQueue')::int) THEN
      RETURN 'queue_limit';
    END IF;
    -- While the backlog is full, each deployment may still have 1% of the limit waiting, so that a flood does not lock out the others.
    IF backlog >= max_backlog THEN
      reserve := (max_backlog + 99) / 100;
      IF backlog >= 2 * max_backlog OR count_backlog(reserve, target) >= reserve THEN
        RETURN 'backlog_limit';
      END IF;
    END IF;
  END IF;
  outcome := create_run(new_run);
  IF limits IS NOT NULL AND outcome = 'created' THEN
    INSERT INTO "run_count" AS counted ("subject", "minute", "runs") VALUES (own_subject, this_minute, 1), (owner_subject, this_minute, 1)
      ON CONFLICT ("subject", "minute") DO UPDATE SET "runs" = counted."runs" + 1;
    IF own_runs IS NULL THEN
      DELETE FROM "run_count" WHERE "subject" IN (own_subject, owner_subject) AND "minute" < this_minute - 5;
    END IF;
  END IF;
  RETURN outcome;
END $function$;

-- Defined in 20261220181002_start_many, 20261227020000_admission
CREATE OR REPLACE FUNCTION public.start_runs(starts jsonb, cached_backlog integer, OUT outcomes text[], OUT counted_backlog integer)
 RETURNS record
 LANGUAGE plpgsql
AS $function$
DECLARE
  start JSONB;
  signed JSONB;
  place INT;
  fresh INT[] := '{}';
  max_backlog BIGINT;
  backlog INT;
  owners TEXT[];
  outcome TEXT;
BEGIN
  outcomes := '{}';
  IF cached_backlog IS NULL THEN
    SELECT max((s->'limits'->>'maxBacklog')::bigint) INTO max_backlog FROM jsonb_array_elements(starts) AS s;
    IF max_backlog IS NOT NULL THEN
      counted_backlog := count_backlog(2 * max_backlog);
    END IF;
  END IF;
  backlog := COALESCE(cached_backlog, counted_backlog);
  IF starts @? '$[*].message' THEN
    FOR start, place IN SELECT s, n FROM jsonb_array_elements(starts) WITH ORDINALITY AS given(s, n) WHERE s ? 'message'
        ORDER BY s->'run'->'act'->'act'->>'owner', (s->'run'->'act'->'act'->>'nonce')::int, n LOOP
      signed := start->'run'->'act'->'act';
      INSERT INTO "owner_act" ("owner_key", "nonce", "action", "act", "message", "signature", "created_ms")
        VALUES (signed->>'owner', (signed->>'nonce')::int, signed->>'action', signed, start->>'message', start->'run'->'act'->>'signature',
          (start->'run'->>'atMs')::bigint)
        ON CONFLICT DO NOTHING;
      IF FOUND THEN
        fresh := fresh || place;
      END IF;
    END LOOP;
  END IF;
  -- A single start takes its locks in the right order by itself.
  IF jsonb_array_length(starts) > 1 THEN
    owners := ARRAY(SELECT "owner_key" FROM "deployment"
      WHERE "id" = ANY(ARRAY(SELECT s->'run'->>'deployment' FROM jsonb_array_elements(starts) AS s)) ORDER BY "id" COLLATE "C" FOR UPDATE);
    PERFORM pg_advisory_xact_lock(lock_key)
      FROM (SELECT DISTINCT hashtextextended('owner:' || one, 0) AS lock_key FROM unnest(owners) AS one ORDER BY 1) AS sorted;
  END IF;
  FOR place IN 1..jsonb_array_length(starts) LOOP
    start := starts->(place - 1);
    IF start ? 'message' AND place <> ALL(fresh) THEN
      outcomes := outcomes || 'replayed'::text;
      CONTINUE;
    END IF;
    outcome := start_run(start, backlog);
    IF outcome = 'created' THEN
      backlog := backlog + 1;
    ELSIF start ? 'message' THEN
      signed := start->'run'->'act'->'act';
      DELETE FROM "owner_act" WHERE "owner_key" = signed->>'owner' AND "nonce" = (signed->>'nonce')::int;
    END IF;
    outcomes := outcomes || outcome;
  END LOOP;
END $function$;

-- Defined in 20261225110000_chain_triggers
CREATE OR REPLACE FUNCTION public.still_follows(seen jsonb)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM 1 FROM "deployment" WHERE "id" = seen->>'deployment' AND "status" = 'running' AND "version" = (seen->>'version')::int FOR UPDATE;
  RETURN FOUND AND EXISTS (SELECT 1 FROM "chain_cursor" WHERE "deployment_id" = seen->>'deployment' AND "since_ms" = (seen->>'sinceMs')::bigint);
END $function$;

-- Defined in 20261227010000_indexed_claims
CREATE OR REPLACE FUNCTION public.take_fair_runs(most integer, now_ms bigint, absurd_ms bigint, held text[])
 RETURNS SETOF run
 LANGUAGE plpgsql
AS $function$
DECLARE
  -- As MAX_WAIT_MS in engine/schedule/admit.ts.
  starved_ms CONSTANT BIGINT := now_ms - 120000;
  -- A claimed run stays `due` if its engine dies or postpones it, so its deployment is checked again at this time.
  recheck_ms CONSTANT BIGINT := now_ms + 1000;
  -- Limits the outdated rows that one call corrects.
  max_visits CONSTANT INT := most + 256;
  virtual_time DOUBLE PRECISION;
  phase TEXT := 'starved';
  deployments REFCURSOR;
  queued "queued_deployment"%ROWTYPE;
  last_tag DOUBLE PRECISION := 0;
  last_since_ms BIGINT := -1;
  turn RECORD;
  runs REFCURSOR;
  head RECORD;
  -- The wake-up and number of the next run of each deployment served so far, so that no index entry is read twice.
  positions JSONB := '{}';
  claimed "run"%ROWTYPE;
  waits_since_ms BIGINT;
  usual_ms DOUBLE PRECISION;
  start_tag DOUBLE PRECISION;
  finish_tag DOUBLE PRECISION;
  step DOUBLE PRECISION;
  next_tag DOUBLE PRECISION;
BEGIN
  virtual_time := COALESCE((SELECT "start" FROM "fair_turn" WHERE "finish" > 0 ORDER BY "start" DESC LIMIT 1), 0);
  FOR queued IN SELECT * FROM "queued_deployment" WHERE "since_ms" > absurd_ms ORDER BY "since_ms" LIMIT max_visits FOR UPDATE SKIP LOCKED LOOP
    UPDATE "queued_deployment" SET "since_ms" = now_ms WHERE "deployment_id" = queued."deployment_id";
  END LOOP;

  OPEN deployments FOR SELECT * FROM "queued_deployment" WHERE "since_ms" < starved_ms ORDER BY "since_ms" FOR UPDATE SKIP LOCKED;
  FOR visit IN 1..max_visits LOOP
    IF phase = 'tagged' THEN
      SELECT * INTO queued FROM "queued_deployment" WHERE ("tag", "since_ms") >= (last_tag, last_since_ms)
        ORDER BY "tag", "since_ms" LIMIT 1 FOR UPDATE SKIP LOCKED;
      EXIT WHEN NOT FOUND;
      last_tag := queued."tag";
      last_since_ms := queued."since_ms";
    ELSE
      FETCH deployments INTO queued;
      IF NOT FOUND THEN
        phase := CASE phase WHEN 'starved' THEN 'arrived' ELSE 'tagged' END;
        IF phase = 'arrived' THEN
          CLOSE deployments;
          OPEN deployments FOR SELECT * FROM "queued_deployment" WHERE "tag" IS NULL AND "since_ms" <= now_ms
            ORDER BY "tag", "since_ms" FOR UPDATE SKIP LOCKED;
        END IF;
        CONTINUE;
      END IF;
    END IF;

    SELECT "finish", "worker_ms", "begun_ms" INTO turn FROM "fair_turn" WHERE "deployment_id" = queued."deployment_id";
    IF phase = 'arrived' AND turn."finish" > virtual_time THEN
      UPDATE "queued_deployment" SET "tag" = turn."finish" WHERE "deployment_id" = queued."deployment_id";
      CONTINUE;
    END IF;

    OPEN runs FOR
      (SELECT "id", "wake_ms", "number" FROM "run"
        WHERE CASE WHEN "status" = 'due' THEN hashtextextended("deployment_id", 0) ELSE 0 END = hashtextextended(queued."deployment_id", 0)
          AND "wake_ms" <= now_ms AND "id" <> ALL(held) AND ("wake_ms", "number") >=
            (COALESCE((positions->queued."deployment_id"->>0)::bigint, -1), COALESCE((positions->queued."deployment_id"->>1)::int, 0))
        ORDER BY "wake_ms", "number")
      UNION ALL
      (SELECT "id", "wake_ms", "number" FROM "run"
        WHERE CASE WHEN "status" = 'due' THEN hashtextextended("deployment_id", 0) ELSE 0 END = hashtextextended(queued."deployment_id", 0)
          AND "wake_ms" > absurd_ms AND "id" <> ALL(held)
        ORDER BY "wake_ms", "number");
    FETCH runs INTO head;
    waits_since_ms := GREATEST(CASE WHEN head."wake_ms" <= now_ms THEN head."wake_ms" END,
      CASE WHEN turn."begun_ms" <= absurd_ms THEN LEAST(turn."begun_ms", now_ms) END);
    IF phase = 'starved' AND head."id" IS NOT NULL AND waits_since_ms >= starved_ms THEN
      CLOSE runs;
      UPDATE "queued_deployment" SET "since_ms" = waits_since_ms WHERE "deployment_id" = queued."deployment_id";
      CONTINUE;
    END IF;

    start_tag := NULL;
    IF head."id" IS NOT NULL THEN
      -- Until a deployment's runs are measured, each member counts with the usual time. Ids are hashes, so the first ones are a random sample.
      IF turn."worker_ms" IS NULL THEN
        IF usual_ms IS NULL THEN
          SELECT COALESCE(avg("worker_ms" / committee_size("deployment_id")), 1000) INTO usual_ms
            FROM (SELECT "deployment_id", "worker_ms" FROM "fair_turn" ORDER BY "deployment_id" LIMIT 32) AS sample WHERE "worker_ms" IS NOT NULL;
        END IF;
        turn."worker_ms" := usual_ms * committee_size(queued."deployment_id");
      END IF;
      -- A deployment is served until its tag reaches the next one's, so that the rows of a busy one are rewritten once a call. This matters
      -- while a backup's snapshot keeps their old versions.
      SELECT turn."worker_ms" / stake_weight("stake_pha"), CASE WHEN phase <> 'tagged' THEN 0 ELSE COALESCE((
          SELECT "tag" FROM "queued_deployment" WHERE ("tag", "since_ms") >= (last_tag, last_since_ms) AND "deployment_id" <> queued."deployment_id"
          ORDER BY "tag", "since_ms" LIMIT 1), 'Infinity') END
        INTO step, next_tag FROM "deployment" WHERE "id" = queued."deployment_id";
      -- A starved deployment is tagged like a new one, so that the others go on sharing as before.
      finish_tag := CASE WHEN phase = 'starved' THEN virtual_time ELSE GREATEST(virtual_time, turn."finish") END;
    END IF;
    WHILE head."id" IS NOT NULL LOOP
      claimed := try_claim_run(head."id", now_ms, absurd_ms);
      FETCH runs INTO head;
      CONTINUE WHEN claimed."id" IS NULL;
      RETURN NEXT claimed;
      most := most - 1;
      held := held || claimed."id";
      start_tag := finish_tag;
      finish_tag := start_tag + step;
      EXIT WHEN most = 0 OR finish_tag >= next_tag;
    END LOOP;
    CLOSE runs;
    IF start_tag IS NULL THEN
      PERFORM dequeue_deployment(queued."deployment_id", now_ms, absurd_ms, recheck_ms);
      CONTINUE;
    END IF;

    INSERT INTO "fair_turn" ("deployment_id", "start", "finish", "begun_ms") VALUES (queued."deployment_id", start_tag, finish_tag, now_ms)
      ON CONFLICT ("deployment_id") DO UPDATE SET "start" = EXCLUDED."start", "finish" = EXCLUDED."finish", "begun_ms" = EXCLUDED."begun_ms";
    UPDATE "queued_deployment" SET "tag" = CASE WHEN head."id" IS NOT NULL THEN finish_tag END,
        "since_ms" = CASE WHEN head."id" IS NOT NULL THEN now_ms ELSE recheck_ms END
      WHERE "deployment_id" = queued."deployment_id";
    EXIT WHEN most = 0;
    positions := positions || jsonb_build_object(queued."deployment_id", jsonb_build_array(head."wake_ms", head."number"));
  END LOOP;
  CLOSE deployments;
END $function$;

-- Defined in 20261221005500_fair_queue, 20261221020300_longest_waiting_first, 20261225045000_first_runs_by_size, 20261227010000_indexed_claims, 20261229200000_queues
CREATE OR REPLACE FUNCTION public.take_runs(most integer, now_ms bigint, held text[], done jsonb)
 RETURNS SETOF run
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET enable_sort TO 'off'
 SET enable_incremental_sort TO 'off'
 SET jit TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
DECLARE
  -- No run is ever postponed by ten minutes, so a later wake-up was written by a clock that was ahead, and counts as ready.
  absurd_ms BIGINT;
  ready TEXT[];
  run_id TEXT;
  tagged_id TEXT;
  claimed "run"%ROWTYPE;
  -- Whether work is waiting for workers. A schedule that waits for capacity counts too.
  is_full BOOLEAN;
  has_tags BOOLEAN;
BEGIN
  now_ms := GREATEST(now_ms, clock_ms());
  absurd_ms := now_ms + 600000;
  most := GREATEST(most, 0);
  IF done <> '[]' THEN
    PERFORM pg_advisory_unlock(hashtextextended(one->>'run', 1)) FROM jsonb_array_elements(done) AS one;
  END IF;

  PERFORM advance_queues(now_ms);

  -- The scan goes backwards, because a backlog leaves its dead index entries at the front. Runs of the same millisecond are
  -- returned in the order of their transactions.
  SELECT array_agg("id" ORDER BY "wake_ms", "age" DESC, "number"),
      (SELECT TRUE FROM "trigger_cursor" WHERE "next_ms" <= now_ms AND "waits_ms" IS NOT NULL ORDER BY "next_ms", "waits_ms" LIMIT 1) IS NOT NULL,
      (SELECT TRUE FROM "fair_turn" WHERE "finish" > 0 ORDER BY "start" DESC LIMIT 1) IS NOT NULL
    INTO ready, is_full, has_tags
    FROM (
      (SELECT "id", "wake_ms", age(xmin), "number" FROM "run" WHERE "wake_ms" <= now_ms AND "id" <> ALL(held) ORDER BY "wake_ms" DESC)
      UNION ALL
      (SELECT "id", "wake_ms", age(xmin), "number" FROM "run" WHERE "wake_ms" > absurd_ms AND "id" <> ALL(held) ORDER BY "wake_ms" DESC)
      LIMIT most + 1) AS newest;

  IF is_full OR cardinality(ready) > most THEN
    FOR run_id IN
      (SELECT "id" FROM "run" WHERE CASE WHEN "status" = 'due' THEN hashtextextended("deployment_id", 0) ELSE 0 END = 0
        AND "wake_ms" <= now_ms AND "id" <> ALL(held) ORDER BY "wake_ms", "number")
      UNION ALL
      (SELECT "id" FROM "run" WHERE CASE WHEN "status" = 'due' THEN hashtextextended("deployment_id", 0) ELSE 0 END = 0
        AND "wake_ms" > absurd_ms AND "id" <> ALL(held) ORDER BY "wake_ms", "number")
    LOOP
      IF most = 0 THEN
        is_full := is_full OR is_unclaimed(run_id);
        EXIT WHEN is_full;
      ELSE
        claimed := try_claim_run(run_id, now_ms, absurd_ms);
        CONTINUE WHEN claimed."id" IS NULL;
        RETURN NEXT claimed;
        most := most - 1;
        held := held || run_id;
      END IF;
    END LOOP;
    ready := NULL;
    IF NOT is_full THEN
      -- OFFSET 0 keeps the lock test out of the index scans.
      SELECT array_agg("id" ORDER BY "wake_ms", "age" DESC, "number") INTO ready FROM (
        SELECT * FROM (
          (SELECT "id", "wake_ms", age(xmin), "number", "status" FROM "run" WHERE "wake_ms" <= now_ms ORDER BY "wake_ms" DESC)
          UNION ALL
          (SELECT "id", "wake_ms", age(xmin), "number", "status" FROM "run" WHERE "wake_ms" > absurd_ms ORDER BY "wake_ms" DESC)
          OFFSET 0) AS newest
        WHERE CASE WHEN "status" = 'due' AND "id" <> ALL(held) THEN is_unclaimed("id") END LIMIT most + 1) AS unclaimed;
      is_full := COALESCE(cardinality(ready), 0) > most;
    END IF;
  END IF;

  IF (is_full AND (most > 0 OR done <> '[]')) OR (has_tags AND NOT is_full) THEN
    -- Only the fair queue's own state is written. Losing the last of it in a crash is harmless, so the lock need not be held for a disk flush.
    PERFORM set_config('synchronous_commit', 'off', TRUE), pg_advisory_xact_lock(5108115);
  END IF;

  IF is_full THEN
    IF done <> '[]' THEN
      INSERT INTO "fair_turn" AS turn ("deployment_id", "worker_ms")
        SELECT one->>'deployment', avg((one->>'workerMs')::double precision) FROM jsonb_array_elements(done) AS one
        WHERE one ? 'workerMs' GROUP BY 1
        ON CONFLICT ("deployment_id") DO UPDATE
          SET "worker_ms" = (4 * COALESCE(turn."worker_ms", EXCLUDED."worker_ms") + EXCLUDED."worker_ms") / 5;
    END IF;
    IF most > 0 THEN
      FOR claimed IN SELECT * FROM take_fair_runs(most, now_ms, absurd_ms, held) LOOP
        RETURN NEXT claimed;
        most := most - 1;
        held := held || claimed."id";
      END LOOP;
    END IF;
    IF most = 0 THEN
      RETURN;
    END IF;
    -- Capacity that the fair queue has left, for example while it corrects outdated rows, goes to the oldest runs.
    ready := ARRAY(SELECT "id" FROM (
        (SELECT "id" FROM "run" WHERE "wake_ms" <= now_ms ORDER BY "wake_ms")
        UNION ALL
        (SELECT "id" FROM "run" WHERE "wake_ms" > absurd_ms ORDER BY "wake_ms")
        OFFSET 0) AS oldest
      WHERE CASE WHEN "id" <> ALL(held) THEN is_unclaimed("id") END LIMIT most);
  ELSIF has_tags THEN
    -- Nothing waits any more, so no deployment is ahead or behind.
    UPDATE "fair_turn" SET "start" = 0, "finish" = 0 WHERE "finish" > 0;
    FOR tagged_id IN SELECT "deployment_id" FROM "queued_deployment" WHERE "tag" >= 0 ORDER BY "tag", "since_ms" FOR UPDATE SKIP LOCKED LOOP
      UPDATE "queued_deployment" SET "tag" = NULL WHERE "deployment_id" = tagged_id;
    END LOOP;
  END IF;

  FOREACH run_id IN ARRAY COALESCE(ready, '{}') LOOP
    claimed := try_claim_run(run_id, now_ms, absurd_ms);
    IF claimed."id" IS NOT NULL THEN
      RETURN NEXT claimed;
    END IF;
  END LOOP;
END $function$;

-- Defined in 20261227010000_indexed_claims
CREATE OR REPLACE FUNCTION public.try_claim_run(run_id text, now_ms bigint, absurd_ms bigint)
 RETURNS run
 LANGUAGE plpgsql
AS $function$
DECLARE
  claimed "run"%ROWTYPE;
BEGIN
  IF NOT pg_try_advisory_lock(hashtextextended(run_id, 1)) THEN
    RETURN NULL;
  END IF;
  -- Read after locking, because the previous holder may just have changed the run.
  SELECT * INTO claimed FROM "run" WHERE "id" = run_id;
  IF claimed."wake_ms" <= now_ms OR claimed."wake_ms" > absurd_ms THEN
    RETURN claimed;
  END IF;
  PERFORM pg_advisory_unlock(hashtextextended(run_id, 1));
  RETURN NULL;
END $function$;

-- Defined in 20261220170000_driven_runs, 20261227060000_journal_plans
CREATE OR REPLACE FUNCTION workers.observe_all(asked jsonb)
 RETURNS jsonb
 LANGUAGE plpgsql
 SET plan_cache_mode TO 'force_generic_plan'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  inserted INTEGER;
BEGIN
  INSERT INTO workers.observation (run, worker, hash, said, created_ms)
    SELECT one->>'run', one->>'worker', one->>'hash', one->>'said', (one->>'atMs')::bigint FROM jsonb_array_elements(asked) AS one
    ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS inserted = ROW_COUNT;
  RETURN (
    SELECT jsonb_agg(jsonb_build_object(
      -- Null if the stored observation is the given one. A row that has just been deleted counts as pruned.
      'standing', CASE WHEN inserted < jsonb_array_length(asked) THEN COALESCE((
        SELECT CASE WHEN stored.hash = one->>'hash' THEN 'null' ELSE jsonb_build_object('hash', stored.hash, 'said', stored.said) END
        FROM workers.observation stored WHERE stored.run = one->>'run' AND stored.worker = one->>'worker'
      ), '{"said": null}') END,
      'act', (SELECT max(nonce) FROM workers.act_seen s WHERE s.deployment = one->>'deployment' AND s.worker = one->>'worker' AND s.kind = 'act'),
      'terms', (SELECT max(nonce) FROM workers.act_seen s WHERE s.deployment = one->>'deployment' AND s.worker = one->>'worker' AND s.kind = 'terms')
    ) ORDER BY n)
    FROM jsonb_array_elements(asked) WITH ORDINALITY AS given(one, n)
  );
END $function$;

-- Defined in 20261220170000_driven_runs, 20261227060000_journal_plans
CREATE OR REPLACE FUNCTION workers.sign_all(asked jsonb)
 RETURNS jsonb
 LANGUAGE plpgsql
 SET plan_cache_mode TO 'force_generic_plan'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  inserted INTEGER;
  is_new BOOLEAN;
BEGIN
  INSERT INTO workers.worker_bind (run, worker, set_hash, created_ms)
    SELECT one->>'run', one->>'worker', one->>'setHash', (one->>'atMs')::bigint FROM jsonb_array_elements(asked) AS one
    ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS inserted = ROW_COUNT;
  -- Whether every request has just bound its worker to its own set.
  is_new := inserted = jsonb_array_length(asked);
  INSERT INTO workers.attestation (run, worker, slot, digest, signature, created_ms)
    SELECT one->>'run', one->>'worker', (s->>'slot')::int, s->>'digest', s->>'signature', (one->>'atMs')::bigint
    FROM jsonb_array_elements(asked) AS one CROSS JOIN jsonb_array_elements(one->'signed') AS s
    WHERE is_new OR one->>'setHash' = (SELECT set_hash FROM workers.worker_bind WHERE run = one->>'run' AND worker = one->>'worker')
    ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS inserted = ROW_COUNT;
  IF is_new AND inserted = jsonb_array_length(jsonb_path_query_array(asked, '$[*].signed[*]')) THEN
    RETURN (
      SELECT jsonb_agg(jsonb_build_object('bound', one->'setHash', 'standing', (
        SELECT COALESCE(jsonb_agg(s ORDER BY (s->>'slot')::int), '[]') FROM jsonb_array_elements(one->'signed') AS s)) ORDER BY n)
      FROM jsonb_array_elements(asked) WITH ORDINALITY AS given(one, n)
    );
  END IF;
  RETURN (
    SELECT jsonb_agg(jsonb_build_object(
      'bound', (SELECT set_hash FROM workers.worker_bind WHERE run = one->>'run' AND worker = one->>'worker'),
      'standing', (
        SELECT COALESCE(jsonb_agg(jsonb_build_object('slot', slot, 'digest', digest, 'signature', signature) ORDER BY slot), '[]')
        FROM workers.attestation WHERE run = one->>'run' AND worker = one->>'worker')
    ) ORDER BY n)
    FROM jsonb_array_elements(asked) WITH ORDINALITY AS given(one, n)
  );
END $function$;

-- Defined in 20261225061500_counters
CREATE TRIGGER event_end_count AFTER INSERT ON public.event FOR EACH ROW WHEN ((new.type = 'run.ended'::text)) EXECUTE FUNCTION count_end();

-- Defined in 20261220183000_failing
CREATE TRIGGER event_failing AFTER INSERT ON public.event FOR EACH ROW WHEN ((new.type = 'run.ended'::text)) EXECUTE FUNCTION count_failing();

-- Defined in 20261221060000_gas_budgets, 20270101000001_charge_transactions
CREATE TRIGGER nonce_fee_update AFTER UPDATE ON public.nonce FOR EACH ROW WHEN ((old.fee_wei IS DISTINCT FROM new.fee_wei)) EXECUTE FUNCTION count_fee();

-- Defined in 20270101000001_charge_transactions
CREATE TRIGGER nonce_settled BEFORE UPDATE ON public.nonce FOR EACH ROW WHEN (((new.fee_wei IS NULL) AND (old.tx_hash IS NULL) AND (new.tx_hash IS NOT NULL))) EXECUTE FUNCTION copy_settlement_fee();

-- Defined in 20270101000007_pruned_events
CREATE TRIGGER open_item_close_parked AFTER UPDATE ON public.open_item FOR EACH ROW WHEN (((old.closed_ms IS NULL) AND (new.closed_ms IS NOT NULL) AND (new.slot = '-1'::integer) AND new.can_retry)) EXECUTE FUNCTION close_parked_event();

-- Defined in 20270105050000_payments
CREATE TRIGGER open_item_closed AFTER UPDATE ON public.open_item FOR EACH ROW WHEN (((old.closed_ms IS NULL) AND (new.closed_ms IS NOT NULL))) EXECUTE FUNCTION release_payments();

-- Defined in 20270105050000_payments
CREATE TRIGGER open_item_withdrawn AFTER DELETE ON public.open_item FOR EACH ROW WHEN ((old.closed_ms IS NULL)) EXECUTE FUNCTION release_payments();

-- Defined in 20261231040000_proposals
CREATE TRIGGER owner_act_reserved_nonce BEFORE INSERT ON public.owner_act FOR EACH ROW EXECUTE FUNCTION skip_reserved_nonce();

-- Defined in 20261227100000_publications
CREATE TRIGGER run_publish AFTER UPDATE ON public.run FOR EACH ROW WHEN (((new.ended_ms IS NOT NULL) AND ((old.ended_ms IS NULL) OR (old.status <> new.status)) AND (new.prepared IS NOT NULL))) EXECUTE FUNCTION publish_ended_run();

-- Defined in 20261227010000_indexed_claims
CREATE TRIGGER run_queue_deployment AFTER INSERT ON public.run FOR EACH ROW WHEN (((new.status = 'due'::text) AND (new.wake_ms IS NOT NULL))) EXECUTE FUNCTION queue_deployment();

-- Defined in 20261229200000_queues
CREATE TRIGGER run_queue_turn AFTER UPDATE OF turn ON public.run FOR EACH ROW WHEN (((old.turn = 'waiting'::text) AND (new.turn = 'active'::text))) EXECUTE FUNCTION queue_deployment();

-- Defined in 20261226031048_failed_deliveries
CREATE TRIGGER run_recount AFTER UPDATE ON public.run FOR EACH ROW WHEN ((((old.ended_ms IS NULL) <> (new.ended_ms IS NULL)) AND (('settling'::text = old.status) OR ('settling'::text = new.status)))) EXECUTE FUNCTION recount_run();

-- Defined in 20261229051000_deleted_runs
CREATE TRIGGER run_skip_deleted BEFORE INSERT ON public.run FOR EACH ROW WHEN ((NOT is_dated_trigger(new.trigger_key, new.due_ms))) EXECUTE FUNCTION skip_deleted_run();

-- Defined in 20261226041454_recount_writes
CREATE TRIGGER settlement_recount AFTER UPDATE ON public.settlement FOR EACH ROW WHEN (((old.status = ANY (ARRAY['included'::text, 'final'::text])) OR (new.status = ANY (ARRAY['included'::text, 'final'::text])))) EXECUTE FUNCTION recount_write();

-- Defined in 20261218011500_lists_over_history
CREATE TRIGGER settlement_spending_insert AFTER INSERT ON public.settlement FOR EACH ROW WHEN ((new.gas_used IS NOT NULL)) EXECUTE FUNCTION count_spending();

-- Defined in 20261218011500_lists_over_history, 20261226031048_failed_deliveries
CREATE TRIGGER settlement_spending_update AFTER UPDATE ON public.settlement FOR EACH ROW WHEN ((((old.gas_used IS DISTINCT FROM new.gas_used) OR (old.gas_price_wei IS DISTINCT FROM new.gas_price_wei)) AND (NOT ((new.gas_used IS NULL) AND (old.status = 'final'::text) AND (new.status <> 'final'::text))))) EXECUTE FUNCTION count_spending();
