-- installation only
ALTER TABLE "run" ADD COLUMN "turn" TEXT, ADD COLUMN "sent_ms" BIGINT, ADD COLUMN "report_ms" BIGINT;

-- The runs of messages and chain events that are in progress keep later ones waiting.
UPDATE "run" SET "turn" = CASE WHEN "retrying_since_ms" IS NOT NULL THEN 'passed' WHEN "status" = 'due' THEN 'waiting' ELSE 'active' END,
    "wake_ms" = CASE WHEN "status" <> 'due' THEN "wake_ms" END
  WHERE "ended_ms" IS NULL AND NOT is_dated_trigger("trigger_key", "due_ms");

-- The next message's report must be dated after the last one that was signed.
UPDATE "run" SET "sent_ms" = 0, "report_ms" = last."report_ms" FROM "deployment" d CROSS JOIN LATERAL (
    SELECT r."id", (a."agreement"->>'nowMs')::bigint AS "report_ms"
    FROM (SELECT * FROM "run" WHERE "deployment_id" = d."id" ORDER BY "number" DESC LIMIT 1000) r JOIN "agreement" a ON a."run_id" = r."id"
    WHERE NOT is_dated_trigger(r."trigger_key", r."due_ms") AND a."agreement" ? 'nowMs' ORDER BY r."number" DESC LIMIT 1) AS last
  WHERE "run"."id" = last."id";

-- 'active' sorts before 'waiting', so a deployment's first entry tells whether its next run may start.
CREATE INDEX "run_turn_idx" ON "run"("deployment_id", "turn", "number") WHERE "turn" IN ('active', 'waiting');
CREATE INDEX "run_sent_idx" ON "run"("deployment_id", "sent_ms", "report_ms") WHERE "sent_ms" IS NOT NULL;

CREATE TABLE "open_item" (
    "run_id" TEXT NOT NULL,
    "slot" INTEGER NOT NULL,
    "deployment_id" TEXT NOT NULL,
    "run_number" INTEGER NOT NULL,
    "kind" TEXT NOT NULL,
    "chain" TEXT,
    "receiver" TEXT,
    "valid_until_ms" BIGINT,
    "can_retry" BOOLEAN NOT NULL DEFAULT false,
    "key" TEXT,
    "sent_ms" BIGINT,
    "reason" TEXT NOT NULL,
    "remedy" TEXT NOT NULL,
    "opened_ms" BIGINT NOT NULL,
    "closed_ms" BIGINT,
    "closed_as" TEXT,
    "retry_run_id" TEXT,

    CONSTRAINT "open_item_pkey" PRIMARY KEY ("run_id", "slot")
);
ALTER TABLE "open_item" ADD CONSTRAINT "open_item_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "run"("id") ON DELETE CASCADE ON UPDATE CASCADE;
CREATE INDEX "open_item_open_idx" ON "open_item"("deployment_id", "run_number", "slot") WHERE "closed_ms" IS NULL;
CREATE INDEX "open_item_key_idx" ON "open_item"("deployment_id", "key") WHERE "closed_ms" IS NULL AND "key" IS NOT NULL;

-- Makes `items` the open items of a run that has ended. An item that was closed stays closed.
CREATE FUNCTION set_open_items(target TEXT, deployment TEXT, number INT, items JSONB, at_ms BIGINT, sent BIGINT DEFAULT NULL) RETURNS void
  LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM "open_item" WHERE "run_id" = target AND "closed_ms" IS NULL AND NOT items @> jsonb_build_array(jsonb_build_object('slot', "slot"));
  INSERT INTO "open_item" AS kept ("run_id", "slot", "deployment_id", "run_number", "kind", "chain", "receiver", "valid_until_ms", "can_retry", "key",
      "reason", "remedy", "opened_ms", "sent_ms")
    SELECT target, i."slot", deployment, number, i."kind", i."chain", i."receiver", i."validUntilMs", COALESCE(i."canRetry", FALSE), i."key",
      i."reason", i."remedy", at_ms, sent
    FROM jsonb_to_recordset(items) AS i("slot" INT, "kind" TEXT, "chain" TEXT, "receiver" TEXT, "validUntilMs" BIGINT, "canRetry" BOOLEAN,
      "key" TEXT, "reason" TEXT, "remedy" TEXT)
    ON CONFLICT ("run_id", "slot") DO UPDATE SET "can_retry" = EXCLUDED."can_retry", "key" = EXCLUDED."key", "reason" = EXCLUDED."reason",
      "remedy" = EXCLUDED."remedy" WHERE kept."closed_ms" IS NULL;
END $$;

-- Returns the turn of a queue's first run: 'active', 'waiting', or null if the queue is empty.
CREATE FUNCTION first_turn(deployment TEXT) RETURNS TEXT LANGUAGE plpgsql STABLE SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
  RETURN (SELECT "turn" FROM "run" WHERE "deployment_id" = deployment AND "turn" IN ('active', 'waiting') ORDER BY "turn", "number" LIMIT 1);
END $$;

-- Gives the turn to the first waiting run of each deployment that has no active one. It runs before every claim. A run that is created and a
-- run that passes its turn both notify the engines after they commit, so neither has to lock the other out.
CREATE FUNCTION advance_queues(now_ms BIGINT) RETURNS void LANGUAGE plpgsql SET enable_seqscan = off SET enable_bitmapscan = off AS $$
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
END $$;

CREATE TRIGGER run_queue_turn AFTER UPDATE OF "turn" ON "run" FOR EACH ROW WHEN (OLD."turn" = 'waiting' AND NEW."turn" = 'active')
  EXECUTE FUNCTION queue_deployment();

-- Whether `max_length` runs of a deployment are waiting. They are only counted if their numbers span that many.
CREATE FUNCTION is_queue_full(deployment TEXT, max_length INT) RETURNS BOOLEAN LANGUAGE plpgsql STABLE
  SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
  IF ((SELECT max("number") - min("number") + 1 FROM "run" WHERE "deployment_id" = deployment AND "turn" = 'waiting') >= max_length) IS NOT TRUE THEN
    RETURN FALSE;
  END IF;
  RETURN EXISTS (SELECT FROM "run" WHERE "deployment_id" = deployment AND "turn" = 'waiting' OFFSET max_length - 1);
END $$;

-- A queue whose first run is postponed or waits for a chain is no work for the engines, so it does not count against other deployments.
CREATE OR REPLACE FUNCTION count_backlog(up_to BIGINT, deployment TEXT DEFAULT NULL) RETURNS INT LANGUAGE plpgsql
  SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
BEGIN
  IF deployment IS NULL THEN
    RETURN (SELECT count(*) FROM (SELECT FROM "run" WHERE "status" = 'due' AND ("turn" IS DISTINCT FROM 'waiting' OR "deployment_id" NOT IN (
        SELECT "deployment_id" FROM "run" WHERE "turn" = 'active' AND ("wake_ms" IS NULL OR "reason" <> '')))
      ORDER BY "created_ms" LIMIT up_to) AS waiting);
  END IF;
  RETURN (SELECT count(*) FROM (SELECT FROM "run" WHERE "deployment_id" = deployment AND "status" = 'due' LIMIT up_to) AS waiting);
END $$;

CREATE OR REPLACE FUNCTION advance_run(change jsonb)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  current "run"%ROWTYPE;
  at_ms BIGINT := (change->>'atMs')::bigint;
  ended BIGINT;
  wake BIGINT;
  seq INT;
  next_turn TEXT;
BEGIN
  SELECT * INTO current FROM "run" WHERE "id" = change->>'run' FOR UPDATE;
  IF NOT FOUND OR NOT (change->'from' ? current."status") THEN
    RETURN FALSE;
  END IF;
  IF change->>'endedMs' IS NOT NULL AND EXISTS (SELECT 1 FROM "settlement" WHERE "run_id" = current."id"
      AND "status" IN ('signed', 'broadcast', 'included') AND "slot" IS DISTINCT FROM (change->'settlement'->>'slot')::int) THEN
    RETURN FALSE;
  END IF;
  IF change ? 'unlessEffectPending' AND EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
    RETURN FALSE;
  END IF;
  ended := CASE WHEN change ? 'endedMs' THEN (change->>'endedMs')::bigint ELSE current."ended_ms" END;
  wake := CASE
    -- Somebody else wants it looked at since it was claimed.
    WHEN change ? 'seenWakeMs' AND current."wake_ms" IS DISTINCT FROM (change->>'seenWakeMs')::bigint
      THEN LEAST(current."wake_ms", (change->>'wakeMs')::bigint)
    WHEN change ? 'wakeMs' THEN (change->>'wakeMs')::bigint
    ELSE current."wake_ms" END;
  IF change ? 'agreement' THEN
    INSERT INTO "agreement" ("run_id", "set_hash", "agreement", "created_ms")
      VALUES (current."id", change->'agreement'->>'setHash', change->'agreement', at_ms)
      ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  IF change ? 'observations' THEN
    INSERT INTO "observation" ("run_id", "worker", "body", "signature", "hash", "exchanges", "trace", "received_ms")
      SELECT current."id", o->>'worker', o->'body', o->>'signature', o->>'hash', o->'exchanges', o->'trace', at_ms
      FROM jsonb_array_elements(change->'observations') AS o
      ON CONFLICT DO NOTHING;
  END IF;
  IF change ? 'attestations' THEN
    INSERT INTO "attestation" ("run_id", "worker", "slot", "digest", "signature", "created_ms")
      SELECT current."id", a->>'worker', (a->>'slot')::int, a->>'digest', a->>'signature', at_ms
      FROM jsonb_array_elements(change->'attestations') AS a
      ON CONFLICT DO NOTHING;
  END IF;
  IF change ? 'states' THEN
    INSERT INTO "state" ("deployment_id", "step", "version", "value", "run_id")
      SELECT current."deployment_id", s->>'step', (s->>'version')::int, s->'value', current."id"
      FROM jsonb_array_elements(change->'states') AS s
      WHERE NOT EXISTS (SELECT 1 FROM "state" WHERE "deployment_id" = current."deployment_id" AND "version" = (s->>'version')::int)
      ON CONFLICT DO NOTHING;
  END IF;
  IF change ? 'settlement' THEN
    UPDATE "settlement" SET
        "status" = COALESCE(s->>'status', "status"),
        "tx_hash" = COALESCE(s->>'txHash', "tx_hash"),
        "block_number" = CASE WHEN s ? 'blockNumber' THEN (s->>'blockNumber')::bigint ELSE "block_number" END,
        "block_hash" = CASE WHEN s ? 'blockHash' THEN s->>'blockHash' ELSE "block_hash" END,
        "gas_used" = COALESCE((s->>'gasUsed')::bigint, "gas_used"),
        "gas_price_wei" = COALESCE(s->>'gasPriceWei', "gas_price_wei"),
        "delivered" = CASE WHEN s ? 'delivered' THEN (s->>'delivered')::boolean ELSE "delivered" END,
        "superseded" = CASE WHEN s ? 'delivered' THEN COALESCE((s->>'superseded')::boolean, FALSE) ELSE "superseded" END,
        "updated_ms" = at_ms
      FROM (SELECT change->'settlement' AS s) AS given
      WHERE "run_id" = current."id" AND "slot" = (s->>'slot')::int AND s->'from' ? "status";
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
    IF change->'settlement' ? 'nonceStatus' THEN
      UPDATE "nonce" AS n SET "status" = change->'settlement'->>'nonceStatus', "tx_hash" = change->'settlement'->>'txHash',
          "block_number" = s."block_number", "block_hash" = s."block_hash"
        FROM "settlement" s WHERE s."run_id" = current."id" AND s."slot" = (change->'settlement'->>'slot')::int
          AND n."chain" = s."chain" AND n."address" = s."account" AND n."nonce" = s."nonce";
    END IF;
  END IF;
  IF change ? 'effects' THEN
    INSERT INTO "effect" AS kept ("run_id", "step", "status", "tries", "worker", "detail", "remedy", "next_ms", "failing_since_ms",
        "recipients", "created_ms", "updated_ms")
      SELECT current."id", e->>'step', e->>'status', COALESCE((e->>'tries')::int, 0), e->>'worker', COALESCE(e->>'detail', ''),
        COALESCE(e->>'remedy', ''), (e->>'nextMs')::bigint, (e->>'failingSinceMs')::bigint, NULLIF(e->'recipients', 'null'), at_ms, at_ms
      FROM jsonb_array_elements(change->'effects') AS e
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
  IF change ? 'resendEffect' THEN
    UPDATE "effect" SET "status" = 'pending', "tries" = 0, "worker" = NULL, "detail" = '', "remedy" = '',
        "recipients" = "recipients" || '{"refused": []}', "updated_ms" = at_ms
      WHERE "run_id" = current."id" AND "step" = change->>'resendEffect' AND "status" = 'failed';
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  -- Nobody has to look at a run that ended, unless one of its effects is still to be performed.
  IF ended IS NOT NULL AND NOT (change ? 'wakeMs')
      AND NOT EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
    wake := NULL;
  END IF;
  -- A queued run lets the next one start once it has ended or only retries its effects. An earlier hand-over is in `change`.
  next_turn := CASE WHEN current."turn" IS NULL THEN NULL WHEN ended IS NOT NULL OR change ? 'retryingSinceMs' THEN 'passed'
    ELSE COALESCE(change->>'turn', current."turn") END;
  IF change ? 'openItems' AND (change->'openItems' <> '[]' OR EXISTS (SELECT FROM "open_item" WHERE "run_id" = current."id")) THEN
    PERFORM set_open_items(current."id", current."deployment_id", current."number", change->'openItems', at_ms,
      (change->>'itemsSentMs')::bigint);
  END IF;
  IF change ? 'supersedes' THEN
    UPDATE "open_item" SET "closed_ms" = at_ms, "closed_as" = 'superseded' WHERE ("run_id", "slot") IN (
      SELECT "run_id", "slot" FROM "open_item" WHERE "deployment_id" = current."deployment_id" AND "closed_ms" IS NULL AND "key" IS NOT NULL
        AND "key" = ANY(ARRAY(SELECT jsonb_array_elements_text(change->'supersedes'))) AND "run_number" < current."number"
        AND (starts_with("key", 'feed/') AND "sent_ms" > (change->>'itemsSentMs')::bigint) IS NOT TRUE
      FOR NO KEY UPDATE SKIP LOCKED);
  END IF;
  -- An effect can be given up after its run has ended for another reason.
  IF current."turn" IS NOT NULL AND ended IS NOT NULL AND COALESCE(change->>'to', current."status") IN ('failed', 'partly_settled') THEN
    INSERT INTO "open_item" ("run_id", "slot", "deployment_id", "run_number", "kind", "reason", "remedy", "opened_ms")
      SELECT current."id", -1, current."deployment_id", current."number", 'trigger', "detail", "remedy", at_ms FROM "effect"
      WHERE "run_id" = current."id" AND "status" = 'failed' ORDER BY "step" LIMIT 1
      ON CONFLICT DO NOTHING;
  END IF;
  seq := append_events(current."id", current."last_seq", change->'events', at_ms);
  UPDATE "run" SET
      "status" = COALESCE(change->>'to', "status"),
      "reason" = COALESCE(change->>'reason', "reason"),
      "prepared" = COALESCE(change->'prepared', "prepared"),
      "deadline_ms" = COALESCE((change->>'deadlineMs')::bigint, "deadline_ms"),
      "ended_ms" = ended,
      "retrying_since_ms" = COALESCE((change->>'retryingSinceMs')::bigint, CASE WHEN NOT change ? 'endedMs' THEN "retrying_since_ms" END),
      "wake_ms" = wake,
      "turn" = next_turn,
      "version" = COALESCE((change->>'version')::int, "version"),
      "epoch" = COALESCE((change->>'epoch')::int, "epoch"),
      "sent_ms" = COALESCE((change#>>'{times,sentMs}')::bigint, "sent_ms"),
      "report_ms" = COALESCE((change#>>'{times,reportMs}')::bigint, "report_ms"),
      "last_seq" = seq
    WHERE "id" = current."id";
  IF (change ? 'wakeMs' AND wake <= at_ms) OR next_turn <> current."turn" THEN
    PERFORM pg_notify('phat_runs', '');
  END IF;
  RETURN TRUE;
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
      AND "retrying_since_ms" IS NULL AND "trigger_key" <> change->>'triggerKey') THEN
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
      "created_ms", "ended_ms", "wake_ms", "last_seq", "turn")
    VALUES (change->>'run', next_number, change->>'deployment', (change->>'version')::int, change->>'triggerKey', change->'input',
      (change->>'dueMs')::bigint, (change->>'epoch')::int, change->>'status', COALESCE(change->>'reason', ''),
      NULLIF(change->'act', 'null'), (change->>'atMs')::bigint, (change->>'endedMs')::bigint,
      -- No clock that is ahead makes a run wait that is not put off.
      CASE WHEN change->>'endedMs' IS NULL AND own_turn IS DISTINCT FROM 'waiting'
        THEN COALESCE((change->>'wakeMs')::bigint, LEAST((change->>'atMs')::bigint, clock_ms())) END,
      jsonb_array_length(change->'events'), own_turn)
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

CREATE OR REPLACE FUNCTION start_run(start jsonb, backlog integer)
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

CREATE OR REPLACE FUNCTION take_runs(most integer, now_ms bigint, held text[], done jsonb)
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
