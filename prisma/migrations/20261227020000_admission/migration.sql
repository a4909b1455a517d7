-- The runs that webhooks and signed actions started in one minute. `subject` is "deployment:ID" or "owner:KEY". Each minute has its own row,
-- so that processes whose clocks differ do not reset each other's counts.
CREATE TABLE "run_count" (
    "subject" TEXT NOT NULL,
    "minute" INTEGER NOT NULL,
    "runs" INTEGER NOT NULL,

    CONSTRAINT "run_count_pkey" PRIMARY KEY ("subject", "minute")
);

-- Counts the runs that wait for an engine, in the installation or of one deployment, and stops at `up_to`. Only a plain index scan stops
-- early and marks the entries of runs that have started as dead, so the other scans are disabled.
CREATE FUNCTION count_backlog(up_to BIGINT, deployment TEXT DEFAULT NULL) RETURNS INT LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
BEGIN
  IF deployment IS NULL THEN
    RETURN (SELECT count(*) FROM (SELECT FROM "run" WHERE "status" = 'due' ORDER BY "created_ms" LIMIT up_to) AS waiting);
  END IF;
  RETURN (SELECT count(*) FROM (SELECT FROM "run" WHERE "deployment_id" = deployment AND "status" = 'due' LIMIT up_to) AS waiting);
END $$;

-- Starts one run of start_runs. `backlog` is the number of waiting runs in the installation. A start without `limits` is not counted.
DROP FUNCTION start_run(JSONB, JSONB);
CREATE FUNCTION start_run(start JSONB, backlog INT) RETURNS TEXT LANGUAGE plpgsql AS $$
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
    -- While the backlog is full, each deployment may still have 1% of the limit waiting, so that a flood does not lock out the others.
    IF backlog >= max_backlog THEN
      reserve := (max_backlog + 99) / 100;
      IF backlog >= 2 * max_backlog OR count_backlog(reserve, target) >= reserve THEN
        RETURN 'backlog_limit';
      END IF;
    END IF;
  END IF;
  outcome := create_run(new_run);
  IF outcome = 'busy' AND start ? 'otherwise' THEN
    PERFORM create_run(start->'otherwise');
    outcome := 'skipped';
  END IF;
  IF limits IS NOT NULL AND outcome IN ('created', 'skipped') THEN
    INSERT INTO "run_count" AS counted ("subject", "minute", "runs") VALUES (own_subject, this_minute, 1), (owner_subject, this_minute, 1)
      ON CONFLICT ("subject", "minute") DO UPDATE SET "runs" = counted."runs" + 1;
    IF own_runs IS NULL THEN
      DELETE FROM "run_count" WHERE "subject" IN (own_subject, owner_subject) AND "minute" < this_minute - 5;
    END IF;
  END IF;
  RETURN outcome;
END $$;

-- Starts the runs of webhook messages and signed actions in one transaction, and returns an outcome for each, in order. A signed action has
-- the `message` that was signed, and is stored with its run. Its outcome is "replayed" if its nonce was used before, and only "created" uses
-- the nonce.
--
-- `cached_backlog` is the caller's recent count of waiting runs. If it is null and a start has a backlog limit, the runs are counted here
-- and returned as `counted_backlog`.
--
-- To avoid deadlocks, locks are taken in this order, and sorted within each kind: acts, deployments, owners' counts. Nothing else locks a
-- count, and the owner's own row is not updated.
DROP FUNCTION start_runs(JSONB);
CREATE FUNCTION start_runs(starts JSONB, cached_backlog INT, OUT outcomes TEXT[], OUT counted_backlog INT) LANGUAGE plpgsql AS $$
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
END $$;

-- Adds entries to the webhook log, counts the refusals for the Admin page, and trims each deployment's log to `max_kept` refusals and as many
-- other entries.
CREATE FUNCTION log_messages(entries JSONB, max_kept INT) RETURNS VOID LANGUAGE plpgsql AS $$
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
END $$;
