-- Counters for monitoring. They begin at 0 and only rise: Prometheus takes any fall for a restart, and would count all of the rest anew.
CREATE TABLE "end_count" (
    "id" UUID NOT NULL,
    "status" TEXT NOT NULL,
    "code" TEXT NOT NULL,
    "runs" BIGINT NOT NULL,

    CONSTRAINT "end_count_pkey" PRIMARY KEY ("id")
);

-- A transaction may end many runs, and must wait for no other that does: it counts on a row that nobody holds, or on a new one.
CREATE FUNCTION count_end() RETURNS TRIGGER LANGUAGE plpgsql AS $$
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
END $$;

CREATE TRIGGER "event_end_count" AFTER INSERT ON "event" FOR EACH ROW
  WHEN (NEW."type" = 'run.ended') EXECUTE FUNCTION count_end();
