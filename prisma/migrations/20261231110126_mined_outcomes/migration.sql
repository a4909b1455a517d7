-- installation only
-- A feed's run waits for finality while later runs go on, so failure streaks follow mined writes and the order of runs.

ALTER TABLE "run" ADD COLUMN "mined_end" TEXT, ADD COLUMN "mined_seq" INTEGER;

-- Adds the outcome of a run, in the form of a `run.ended` event's data, to its deployment's streaks. It never waits for another
-- transaction, and returns false instead.
CREATE FUNCTION count_outcome(target TEXT, outcome JSONB, at_ms BIGINT) RETURNS BOOLEAN LANGUAGE plpgsql AS $$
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
END $$;

CREATE OR REPLACE FUNCTION count_failing() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM count_outcome(NEW."run_id", NEW."data", NEW."at_ms");
  RETURN NULL;
END $$;

-- Counts a run whose reports are all delivered, but not final, by the end that it will have.
CREATE FUNCTION count_mined_run(target TEXT, outcome JSONB, at_ms BIGINT) RETURNS VOID LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM "run" WHERE "id" = target AND "status" = 'settling' FOR NO KEY UPDATE;
  -- A reorg may have removed a write since the caller read it.
  IF NOT FOUND OR EXISTS (SELECT FROM "settlement" WHERE "run_id" = target AND "status" IN ('signed', 'broadcast')) THEN
    RETURN;
  END IF;
  IF count_outcome(target, outcome, at_ms) THEN
    UPDATE "run" SET "mined_end" = outcome->>'end', "mined_seq" = "last_seq" WHERE "id" = target;
  END IF;
END $$;
