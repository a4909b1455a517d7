-- Claiming runs reads a number of rows that does not depend on the backlog. The fair queue orders deployments in an index, and each
-- deployment's runs are read from the front of another.

-- One queue of new runs for each deployment, and queue 0 for all runs in progress. The hash keeps the entries small.
CREATE INDEX "run_queue_idx" ON "run"((CASE WHEN "status" = 'due' THEN hashtextextended("deployment_id", 0) ELSE 0 END), "wake_ms", "number")
  WHERE "wake_ms" IS NOT NULL;
CREATE INDEX "fair_turn_start_idx" ON "fair_turn"("start") WITH (deduplicate_items = off) WHERE "finish" > 0;
CREATE INDEX "trigger_cursor_waiting_idx" ON "trigger_cursor"("next_ms", "waits_ms") WHERE "waits_ms" IS NOT NULL;

-- Every deployment that has a run with status `due` has a row here. A row is only corrected or deleted when the fair queue reaches it, so
-- nothing is written while runs do not wait. There is no foreign key, because checking it would wait for the deployment's row.
CREATE TABLE "queued_deployment" (
    "deployment_id" TEXT NOT NULL,
    "since_ms" BIGINT NOT NULL,
    "tag" DOUBLE PRECISION,
    CONSTRAINT "queued_deployment_pkey" PRIMARY KEY ("deployment_id")
);
-- A deduplicated index entry cannot be skipped until all of its rows are dead.
CREATE INDEX "queued_deployment_since_ms_idx" ON "queued_deployment"("since_ms") WITH (deduplicate_items = off);
CREATE INDEX "queued_deployment_tag_since_ms_idx" ON "queued_deployment"("tag", "since_ms") WITH (deduplicate_items = off);

-- A run is only ever `due` from its insertion on, and its wake-up is then only postponed, so updates need no trigger.
CREATE FUNCTION queue_deployment() RETURNS TRIGGER LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  queued "queued_deployment"%ROWTYPE;
BEGIN
  SELECT * INTO queued FROM "queued_deployment" WHERE "deployment_id" = NEW."deployment_id";
  IF NOT FOUND OR (queued."tag" IS NULL AND queued."since_ms" > NEW."wake_ms") THEN
    INSERT INTO "queued_deployment" AS kept ("deployment_id", "since_ms") VALUES (NEW."deployment_id", NEW."wake_ms")
      ON CONFLICT ("deployment_id") DO UPDATE SET "since_ms" = LEAST(kept."since_ms", EXCLUDED."since_ms");
  END IF;
  RETURN NULL;
END $$;

-- Triggers fire in name order, so the foreign key's trigger has locked the deployment's row by now. dequeue_deployment relies on that.
CREATE TRIGGER run_queue_deployment AFTER INSERT ON "run" FOR EACH ROW WHEN (NEW."status" = 'due' AND NEW."wake_ms" IS NOT NULL)
  EXECUTE FUNCTION queue_deployment();

INSERT INTO "queued_deployment" ("deployment_id", "since_ms")
  SELECT "deployment_id", min("wake_ms") FROM "run" WHERE "status" = 'due' AND "wake_ms" IS NOT NULL GROUP BY 1;

-- Whether no other session has claimed the run.
CREATE FUNCTION is_unclaimed(run_id TEXT) RETURNS BOOLEAN LANGUAGE sql AS $$
  SELECT CASE WHEN pg_try_advisory_lock_shared(hashtextextended(run_id, 1)) THEN pg_advisory_unlock_shared(hashtextextended(run_id, 1)) ELSE FALSE END
$$;

-- Claims a run and returns it. Returns null if another session has claimed it, or if it is no longer ready.
CREATE FUNCTION try_claim_run(run_id TEXT, now_ms BIGINT, absurd_ms BIGINT) RETURNS "run" LANGUAGE plpgsql AS $$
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
END $$;

-- Takes a deployment that has no run to claim out of the fair queue, until its next run is ready.
CREATE FUNCTION dequeue_deployment(target TEXT, now_ms BIGINT, absurd_ms BIGINT, recheck_ms BIGINT) RETURNS VOID LANGUAGE plpgsql AS $$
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
END $$;

-- Claims up to `most` new runs by start-time fair queueing. Deployments are served in three phases: those that have waited too long, those
-- that have just arrived and so start at the virtual time, and then the others by start tag. The caller holds the fair queue's lock. This
-- function never waits for a row, so it cannot deadlock with a transaction that starts runs.
CREATE FUNCTION take_fair_runs(most INT, now_ms BIGINT, absurd_ms BIGINT, held TEXT[]) RETURNS SETOF "run" LANGUAGE plpgsql AS $$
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
END $$;

-- Claims up to `most` ready runs for the calling session, which already holds `held`. When more are ready, runs in progress come first, and
-- new ones follow in the fair queue's order. `done` lists the runs to release, each with its deployment and the worker time that it took.
--
-- Every scan here and in the functions above is ordered like exactly one index. The settings rule out all other plans, because a queue's
-- statistics are usually out of date.
CREATE OR REPLACE FUNCTION take_runs(most INT, now_ms BIGINT, held TEXT[], done JSONB) RETURNS SETOF "run" LANGUAGE plpgsql
  SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off SET jit = off
  SET plan_cache_mode = force_generic_plan AS $$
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
END $$;

-- Whether a deployment has a run that blocks the next one, if its runs may not overlap. As a plain subquery, this may be planned as a scan
-- of all other deployments' waiting runs.
CREATE FUNCTION has_active_run(deployment TEXT) RETURNS BOOLEAN LANGUAGE plpgsql STABLE SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
  RETURN EXISTS (SELECT FROM "run" WHERE "deployment_id" = deployment AND "ended_ms" IS NULL AND "retrying_since_ms" IS NULL);
END $$;

-- Counts the runs of scheduled deployments that need workers. It starts from the active runs while they are few, and otherwise from the
-- schedules, so that it never reads a backlog of messages. OFFSET 0 keeps the planner from reordering the joins and filters.
CREATE FUNCTION count_scheduled_runs() RETURNS BIGINT LANGUAGE plpgsql STABLE
  SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET jit = off AS $$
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
END $$;
