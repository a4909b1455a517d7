-- No installation deletes runs until its admin sets "delete_after_days".
ALTER TABLE "instance" ADD COLUMN "delete_after_days" INTEGER, ADD COLUMN "deleted_until_ms" BIGINT;
ALTER TABLE "usage" ADD COLUMN "deleted" INTEGER NOT NULL DEFAULT 0, ADD COLUMN "deleted_failed" INTEGER NOT NULL DEFAULT 0;

CREATE TABLE "deleted_run" (
    "id" TEXT NOT NULL,

    CONSTRAINT "deleted_run_pkey" PRIMARY KEY ("id")
);

-- Whether a run's trigger fixes its due time, so that a repeat can be refused by its age: a signed action, or a time of a schedule.
CREATE FUNCTION is_dated_trigger(trigger_key TEXT, due_ms BIGINT) RETURNS BOOLEAN LANGUAGE sql IMMUTABLE AS $$
  SELECT starts_with(trigger_key, 'act:') OR trigger_key = split_part(trigger_key, ':', 1) || ':' || due_ms::text
$$;

-- Skips the insert of a run that was deleted, so that `create_run` reports that it exists.
CREATE FUNCTION skip_deleted_run() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan TO 'off' AS $$
BEGIN
  RETURN CASE WHEN NOT EXISTS (SELECT FROM "deleted_run" WHERE "id" = NEW."id") THEN NEW END;
END $$;

CREATE TRIGGER run_skip_deleted BEFORE INSERT ON "run" FOR EACH ROW
  WHEN (NOT is_dated_trigger(NEW."trigger_key", NEW."due_ms")) EXECUTE FUNCTION skip_deleted_run();
