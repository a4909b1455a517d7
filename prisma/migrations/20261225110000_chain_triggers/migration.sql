-- How far deployments that a chain wakes have followed it.
CREATE TABLE "chain_cursor" (
    "deployment_id" TEXT NOT NULL,
    "chain" TEXT NOT NULL,
    "brick" TEXT NOT NULL,
    "since_ms" BIGINT NOT NULL,
    "place" JSONB,
    "problem" JSONB,
    CONSTRAINT "chain_cursor_pkey" PRIMARY KEY ("deployment_id")
);
CREATE INDEX "chain_cursor_chain_idx" ON "chain_cursor"("chain");

-- What was seen there. A row waits for its run while it has an input, and then stays so that it is not found anew.
CREATE TABLE "sighting" (
    "deployment_id" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "position" BIGINT[],
    "input" JSONB,
    "until_ms" BIGINT NOT NULL,
    CONSTRAINT "sighting_pkey" PRIMARY KEY ("deployment_id", "key")
);
CREATE INDEX "sighting_deployment_id_name_idx" ON "sighting"("deployment_id", "name");
CREATE INDEX "sighting_until_ms_idx" ON "sighting"("until_ms");
CREATE INDEX "sighting_waiting" ON "sighting"("deployment_id", "position", "key") WHERE "input" IS NOT NULL;

-- Locks a deployment as every start of a run does, and says whether it still follows its chain as it was seen to.
CREATE FUNCTION still_follows(seen JSONB) RETURNS BOOLEAN LANGUAGE plpgsql AS $$
BEGIN
  PERFORM 1 FROM "deployment" WHERE "id" = seen->>'deployment' AND "status" = 'running' AND "version" = (seen->>'version')::int FOR UPDATE;
  RETURN FOUND AND EXISTS (SELECT 1 FROM "chain_cursor" WHERE "deployment_id" = seen->>'deployment' AND "since_ms" = (seen->>'sinceMs')::bigint);
END $$;

CREATE FUNCTION keep_sighted(changes JSONB) RETURNS SETOF TEXT LANGUAGE plpgsql AS $$
DECLARE
  change JSONB;
BEGIN
  FOR change IN SELECT c FROM jsonb_array_elements(changes) AS c ORDER BY c->>'deployment' COLLATE "C" LOOP
    CONTINUE WHEN NOT still_follows(change);
    IF change ? 'gap' THEN
      PERFORM create_run(change->'gap');
    END IF;
    INSERT INTO "sighting" ("deployment_id", "key", "name", "position", "input", "until_ms")
      SELECT change->>'deployment', s."key", s."name", (s."sighting"#>>'{block,number}')::bigint || s."position", s."sighting", s."untilMs"
      FROM jsonb_to_recordset(change->'sighted') AS s("key" TEXT, "name" TEXT, "position" BIGINT[], "sighting" JSONB, "untilMs" BIGINT)
      ON CONFLICT DO NOTHING;
    IF change ? 'moved' THEN
      UPDATE "chain_cursor" SET "place" = NULLIF(change#>'{moved,place}', 'null'), "problem" = NULLIF(change#>'{moved,problem}', 'null')
        WHERE "deployment_id" = change->>'deployment';
    END IF;
    RETURN NEXT change->>'deployment';
  END LOOP;
END $$;

CREATE FUNCTION run_sighted(seen JSONB, run JSONB) RETURNS BOOLEAN LANGUAGE plpgsql AS $$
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
END $$;
