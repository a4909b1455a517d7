-- installation only
CREATE TABLE "payday" (
    "deployment_id" TEXT NOT NULL,
    "from_ms" BIGINT NOT NULL,
    "until_ms" BIGINT NOT NULL,
    "version" INTEGER NOT NULL,
    "cause" TEXT NOT NULL,
    "run_id" TEXT,
    "work" TEXT,
    "has_item" BOOLEAN NOT NULL DEFAULT false,
    "check_ms" BIGINT NOT NULL DEFAULT 0,
    CONSTRAINT "payday_pkey" PRIMARY KEY ("deployment_id", "from_ms"),
    CONSTRAINT "payday_deployment_id_fkey" FOREIGN KEY ("deployment_id") REFERENCES "deployment"("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- A scheduled run that the upgrade interrupts may be a payday. The engine drops the rows of workflows that owe none.
INSERT INTO "payday" ("deployment_id", "from_ms", "until_ms", "version", "cause")
  SELECT "deployment_id", "due_ms", "due_ms", "version", 'delay' FROM "run" WHERE "ended_ms" IS NULL AND "kind" = 'schedule'
    AND "deployment_id" IN (SELECT "id" FROM "deployment" WHERE "status" <> 'closed')
  ON CONFLICT DO NOTHING;

-- A cursor never passes an owed time without recording it.
CREATE OR REPLACE FUNCTION move_cursors(moves jsonb, at_ms bigint)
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
