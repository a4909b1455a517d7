-- installation only
CREATE TABLE "failing_feeds" (
  "deployment_id" TEXT NOT NULL,
  "streaks" JSONB NOT NULL,
  "code" TEXT NOT NULL,
  "reason" TEXT NOT NULL,
  "remedy" TEXT NOT NULL,
  "last_run_id" TEXT NOT NULL,
  "last_run_number" INTEGER NOT NULL,
  CONSTRAINT "failing_feeds_pkey" PRIMARY KEY ("deployment_id")
);

-- A run that only left out some of its feeds counts against those feeds, and not against the deployment as a whole.
CREATE OR REPLACE FUNCTION count_failing()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  deployment TEXT;
  run_number INT;
  later RECORD;
  how TEXT := NEW."data"->>'end';
  blocked_feeds JSONB := NEW."data"->'blockedFeeds';
  has_failed BOOLEAN := how IN ('failed', 'refused', 'partly_settled') AND blocked_feeds IS NULL;
  ends_streak BOOLEAN;
BEGIN
  IF how = 'cancelled' THEN
    RETURN NULL;
  END IF;
  SELECT "deployment_id", "number" INTO deployment, run_number FROM "run" WHERE "id" = NEW."run_id";
  -- A success that waited for finality can end after later runs have failed. It does not end their streak.
  ends_streak := NOT has_failed AND EXISTS (SELECT 1 FROM "failing" WHERE "deployment_id" = deployment AND "first_run_number" <= run_number);
  IF NOT has_failed AND NOT ends_streak AND blocked_feeds IS NULL
      AND NOT EXISTS (SELECT 1 FROM "failing_feeds" WHERE "deployment_id" = deployment) THEN
    RETURN NULL;
  END IF;
  -- A run that was skipped before its workers agreed, for example by a gas budget, says nothing about the deployment's health.
  IF how = 'skipped' AND NOT EXISTS (SELECT 1 FROM "agreement" WHERE "run_id" = NEW."run_id") THEN
    RETURN NULL;
  END IF;
  IF NOT pg_try_advisory_xact_lock(hashtextextended('failing:' || deployment, 0)) THEN
    RETURN NULL;
  END IF;
  IF has_failed THEN
    INSERT INTO "failing" AS kept ("deployment_id", "runs", "code", "reason", "remedy", "since_ms", "last_run_id", "first_run_number")
      VALUES (deployment, 1, COALESCE(NEW."data"->>'code', ''), COALESCE(NEW."data"->>'reason', ''), COALESCE(NEW."data"->>'remedy', ''),
        NEW."at_ms", NEW."run_id", run_number)
      ON CONFLICT ("deployment_id") DO UPDATE SET
        -- A run that fails again after it was resent counts once.
        "runs" = kept."runs" + (kept."last_run_id" <> EXCLUDED."last_run_id")::int,
        "code" = EXCLUDED."code", "reason" = EXCLUDED."reason", "remedy" = EXCLUDED."remedy", "last_run_id" = EXCLUDED."last_run_id";
    RETURN NULL;
  END IF;
  -- Only the newest run says which feeds are failing.
  IF blocked_feeds IS NULL THEN
    DELETE FROM "failing_feeds" WHERE "deployment_id" = deployment AND "last_run_number" <= run_number;
  ELSIF NOT EXISTS (SELECT 1 FROM "run" r WHERE r."deployment_id" = deployment AND r."number" > run_number
      AND r."status" IN ('settled', 'skipped') AND EXISTS (SELECT 1 FROM "agreement" WHERE "run_id" = r."id")) THEN
    -- A feed that has no streak yet continues that of the whole deployment, in which it was not written either.
    INSERT INTO "failing_feeds" AS kept ("deployment_id", "streaks", "code", "reason", "remedy", "last_run_id", "last_run_number")
      SELECT deployment, jsonb_object_agg(node, jsonb_build_object(
          'runs', COALESCE((known."streaks"->node->>'runs')::int, whole."runs", 0) + 1,
          'sinceMs', COALESCE((known."streaks"->node->>'sinceMs')::bigint, whole."since_ms", NEW."at_ms"))),
        COALESCE(NEW."data"->>'code', ''), COALESCE(NEW."data"->>'reason', ''), COALESCE(NEW."data"->>'remedy', ''), NEW."run_id", run_number
      FROM jsonb_array_elements_text(blocked_feeds) AS node LEFT JOIN "failing_feeds" known ON known."deployment_id" = deployment
        LEFT JOIN "failing" whole ON whole."deployment_id" = deployment AND ends_streak
      ON CONFLICT ("deployment_id") DO UPDATE SET
        "streaks" = EXCLUDED."streaks", "code" = EXCLUDED."code", "reason" = EXCLUDED."reason", "remedy" = EXCLUDED."remedy",
        "last_run_id" = EXCLUDED."last_run_id", "last_run_number" = EXCLUDED."last_run_number"
        WHERE kept."last_run_number" < EXCLUDED."last_run_number";
  END IF;
  IF ends_streak THEN
    -- A success in the middle of a streak only ends the part before it.
    SELECT count(*)::int AS runs, min("number") AS first_number, min("ended_ms") AS since_ms INTO later FROM "run"
      WHERE "deployment_id" = deployment AND "number" > run_number AND "status" IN ('failed', 'refused', 'partly_settled');
    IF later.runs = 0 THEN
      DELETE FROM "failing" WHERE "deployment_id" = deployment;
    ELSE
      UPDATE "failing" SET "runs" = later.runs, "first_run_number" = later.first_number, "since_ms" = later.since_ms
        WHERE "deployment_id" = deployment;
    END IF;
  END IF;
  RETURN NULL;
END $function$;
