-- Until a run of a deployment was measured, it is taken to need the usual time of a worker for each member of its committee.
CREATE FUNCTION committee_size(deployment TEXT) RETURNS INT LANGUAGE sql STABLE AS $$
  SELECT COALESCE(("signed_act" #>> '{act,terms,committee,n}')::int, 1) FROM "deployment_version"
  WHERE "deployment_id" = deployment ORDER BY "n" DESC LIMIT 1
$$;

CREATE OR REPLACE FUNCTION take_runs(most INT, now_ms BIGINT, held TEXT[], done JSONB) RETURNS SETOF "run" LANGUAGE plpgsql AS $$
DECLARE
  -- As PATIENCE_MS in engine/schedule/admit.ts.
  patience_ms CONSTANT BIGINT := 120000;
  candidate RECORD;
  claimed "run"%ROWTYPE;
  found_so_far INT := 0;
  -- Nothing is ever put off for ten minutes: such a time was written by a clock that was ahead.
  absurd_ms BIGINT;
  waiting INT;
  -- Runs that other sessions hold.
  taken BIGINT[] := '{}';
  is_full BOOLEAN;
  virtual_time DOUBLE PRECISION := 0;
BEGIN
  now_ms := GREATEST(now_ms, clock_ms());
  absurd_ms := now_ms + 600000;
  PERFORM pg_advisory_unlock(hashtextextended(one->>'run', 1)) FROM jsonb_array_elements(done) AS one;

  SELECT count(*) INTO waiting FROM (
    SELECT 1 FROM "run" WHERE ("wake_ms" <= now_ms OR "wake_ms" > absurd_ms) AND "id" <> ALL(held) LIMIT GREATEST(most, 0) + 1) AS first;
  -- A schedule that waits for room waits for workers, too.
  is_full := EXISTS (SELECT 1 FROM "trigger_cursor" WHERE "next_ms" <= now_ms AND "waits_ms" IS NOT NULL);
  IF is_full OR waiting > GREATEST(most, 0) OR EXISTS (SELECT 1 FROM "fair_turn" WHERE "finish" > 0) THEN
    -- One engine after the other.
    PERFORM pg_advisory_xact_lock(5108115);
    taken := ARRAY(SELECT (classid::bigint << 32) | objid::bigint FROM pg_locks
      WHERE locktype = 'advisory' AND objsubid = 1 AND database = (SELECT oid FROM pg_database WHERE datname = current_database()));
    is_full := is_full OR GREATEST(most, 0) < (SELECT count(*) FROM "run"
      WHERE ("wake_ms" <= now_ms OR "wake_ms" > absurd_ms) AND "id" <> ALL(held) AND hashtextextended("id", 1) <> ALL(taken));
  END IF;

  IF is_full THEN
    INSERT INTO "fair_turn" AS turn ("deployment_id", "worker_ms")
      SELECT one->>'deployment', avg((one->>'workerMs')::double precision) FROM jsonb_array_elements(done) AS one
      WHERE one ? 'workerMs' GROUP BY 1
      ON CONFLICT ("deployment_id") DO UPDATE
        SET "worker_ms" = (4 * COALESCE(turn."worker_ms", EXCLUDED."worker_ms") + EXCLUDED."worker_ms") / 5;
    SELECT COALESCE(max("start"), 0) INTO virtual_time FROM "fair_turn";
  ELSE
    -- Nothing waits any more, so nobody is behind or ahead.
    UPDATE "fair_turn" SET "start" = 0, "finish" = 0 WHERE "finish" > 0;
  END IF;
  IF most <= 0 THEN
    RETURN;
  END IF;

  FOR candidate IN
    WITH ready AS (
      SELECT "id", "deployment_id", "wake_ms", "status" = 'due' AS "is_new",
        row_number() OVER (PARTITION BY "deployment_id", "status" = 'due' ORDER BY "wake_ms", "created_ms", "number") - 1 AS "before"
      FROM "run" WHERE ("wake_ms" <= now_ms OR "wake_ms" > absurd_ms) AND "id" <> ALL(held) AND hashtextextended("id", 1) <> ALL(taken)
    ), tagged AS (
      SELECT ready.*, GREATEST(virtual_time, COALESCE(turn."finish", 0)) AS "from",
        CASE WHEN is_full THEN COALESCE(turn."worker_ms", committee_size(d."id") * (
          SELECT COALESCE(avg("worker_ms" / committee_size("deployment_id")), 1000) FROM "fair_turn" WHERE "worker_ms" IS NOT NULL
        )) END / stake_weight(d."stake_pha") AS "step",
        CASE WHEN is_full AND "is_new" AND "before" = 0
          THEN GREATEST("wake_ms", CASE WHEN turn."begun_ms" <= absurd_ms THEN turn."begun_ms" END) END AS "since_ms"
      FROM ready JOIN "deployment" d ON d."id" = ready."deployment_id" LEFT JOIN "fair_turn" turn ON turn."deployment_id" = ready."deployment_id"
    )
    -- What begins for its age is tagged as if its deployment came new, so that the others go on sharing as before.
    SELECT "id", "deployment_id", "is_new", "step",
        CASE WHEN "since_ms" < now_ms - patience_ms THEN virtual_time ELSE "from" + "before" * "step" END AS "start"
      FROM tagged
      ORDER BY is_full AND "is_new", CASE WHEN "since_ms" < now_ms - patience_ms THEN "since_ms" END,
        CASE WHEN is_full AND "is_new" THEN "from" + "before" * "step" END, "wake_ms"
  LOOP
    CONTINUE WHEN NOT pg_try_advisory_lock(hashtextextended(candidate."id", 1));
    -- Read anew: who held it may have changed it just before.
    SELECT * INTO claimed FROM "run" WHERE "id" = candidate."id" AND ("wake_ms" <= now_ms OR "wake_ms" > absurd_ms);
    IF NOT FOUND THEN
      PERFORM pg_advisory_unlock(hashtextextended(candidate."id", 1));
      CONTINUE;
    END IF;
    IF is_full AND candidate."is_new" THEN
      INSERT INTO "fair_turn" ("deployment_id", "start", "finish", "begun_ms")
        VALUES (candidate."deployment_id", candidate."start", candidate."start" + candidate."step", now_ms)
        ON CONFLICT ("deployment_id") DO UPDATE
          SET "start" = EXCLUDED."start", "finish" = EXCLUDED."finish", "begun_ms" = EXCLUDED."begun_ms";
    END IF;
    RETURN NEXT claimed;
    found_so_far := found_so_far + 1;
    EXIT WHEN found_so_far >= most;
  END LOOP;
END $$;
