-- What deployments use, counted after their runs have ended and many at a time: a run itself writes nothing for it. No table refers to a row of
-- a deployment, so that nobody waits for one. Runs that are there already are counted like new ones.
CREATE TABLE "usage" (
    "deployment_id" TEXT NOT NULL,
    "counted" INTEGER NOT NULL,
    "unended" INTEGER[],
    "bytes" BIGINT NOT NULL,
    CONSTRAINT "usage_pkey" PRIMARY KEY ("deployment_id")
);
CREATE TABLE "usage_day" (
    "day" INTEGER NOT NULL,
    "deployment_id" TEXT NOT NULL,
    "runs" INTEGER NOT NULL,
    "failed" INTEGER NOT NULL,
    "worker_ms" DOUBLE PRECISION NOT NULL,
    CONSTRAINT "usage_day_pkey" PRIMARY KEY ("day", "deployment_id")
);
CREATE TABLE "reason_day" (
    "day" INTEGER NOT NULL,
    "deployment_id" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "code" TEXT NOT NULL,
    "times" INTEGER NOT NULL,
    "last_ms" BIGINT NOT NULL,
    "run_number" INTEGER,
    "words" JSONB,
    CONSTRAINT "reason_day_pkey" PRIMARY KEY ("day", "deployment_id", "kind", "code")
);

-- About how much room a run takes: its large columns as they are stored, which unpacks none of them, and a flat amount for the rest of each row
-- with its index entries. Plans are kept, and must not be those for the empty tables of a new installation.
CREATE FUNCTION run_bytes(run_key TEXT) RETURNS BIGINT LANGUAGE plpgsql STABLE SET enable_seqscan = off SET jit = off AS $$
BEGIN
  RETURN (SELECT sum("size") FROM (
    SELECT 1000 + pg_column_size("input") + COALESCE(pg_column_size("act"), 0) + COALESCE(pg_column_size("prepared"), 0) AS "size"
      FROM "run" WHERE "id" = run_key
    UNION ALL SELECT 250 + pg_column_size("data") FROM "event" WHERE "run_id" = run_key
    UNION ALL SELECT 520 + pg_column_size("body") + pg_column_size("exchanges") + pg_column_size("trace") FROM "observation" WHERE "run_id" = run_key
    UNION ALL SELECT 300 + pg_column_size("agreement") FROM "agreement" WHERE "run_id" = run_key
    UNION ALL SELECT 530 FROM "attestation" WHERE "run_id" = run_key
    -- Its nonce and its transaction hold the calldata too.
    UNION ALL SELECT 2000 + pg_column_size("report") + 3 * pg_column_size("data") FROM "settlement" WHERE "run_id" = run_key) AS sizes);
END $$;

-- Counts up to `most` runs that are new, and those that had not ended at an earlier look; gives how many were new. Runs get their numbers under
-- their deployment's lock, so none appears below one that was seen.
CREATE FUNCTION count_usage(most INT) RETURNS INT LANGUAGE plpgsql SET enable_seqscan = off SET jit = off AS $$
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
      SELECT "day", "deployment_id", count(*), count(*) FILTER (WHERE "status" IN ('failed', 'refused')), COALESCE(sum("worker_ms"), 0)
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
END $$;
