-- The queue and the record of published bundles and evidence. A subject has at most one queued row, whose uri is empty, and one row for each
-- address that a service has confirmed. There are no foreign keys, so that ending a run never waits for a lock on its deployment.
CREATE TABLE "publication" (
    "deployment_id" TEXT NOT NULL,
    "subject" TEXT NOT NULL,
    "uri" TEXT NOT NULL DEFAULT '',
    "kind" TEXT NOT NULL,
    "owner" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "is_automatic" BOOLEAN NOT NULL,
    "status" TEXT NOT NULL DEFAULT 'pending',
    "link" TEXT,
    "gateway" TEXT,
    "run_ended_ms" BIGINT,
    "tries" INTEGER NOT NULL DEFAULT 0,
    "claim" TEXT,
    "next_ms" BIGINT,
    "problem" JSONB,
    "queued_ms" BIGINT NOT NULL,
    "updated_ms" BIGINT NOT NULL,

    CONSTRAINT "publication_pkey" PRIMARY KEY ("deployment_id", "subject", "uri"),
    CONSTRAINT "publication_confirmed" CHECK (("status" = 'published') = ("uri" <> ''))
);

CREATE INDEX "publication_due" ON "publication" ("next_ms") WHERE "status" = 'pending';
CREATE INDEX "publication_queued" ON "publication" ("deployment_id") WHERE "uri" = '';
CREATE INDEX "publication_bundles" ON "publication" ("deployment_id", "version") WHERE "kind" = 'bundle';

-- The deployments that publish the evidence of every run.
CREATE TABLE "auto_publish" (
    "deployment_id" TEXT NOT NULL,
    "owner" TEXT NOT NULL,
    "overflow_ms" BIGINT,

    CONSTRAINT "auto_publish_pkey" PRIMARY KEY ("deployment_id")
);

-- Queues a publication, or restarts the one that is queued for its subject. Returns false if the deployment's backlog is full.
-- Restarting drops the claim, so that an upload of older evidence which is still in progress does not complete the new request.
CREATE FUNCTION queue_publication(p_deployment TEXT, p_subject TEXT, p_kind TEXT, p_owner TEXT, p_version INTEGER, p_is_automatic BOOLEAN, p_at_ms BIGINT)
RETURNS BOOLEAN LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  max_backlog CONSTANT INT := 1000;
BEGIN
  IF (SELECT count(*) FROM "publication" WHERE "deployment_id" = p_deployment AND "uri" = '' AND "subject" <> p_subject) >= max_backlog THEN
    RETURN FALSE;
  END IF;
  INSERT INTO "publication" AS queued ("deployment_id", "subject", "kind", "owner", "version", "is_automatic", "next_ms", "queued_ms", "updated_ms")
    VALUES (p_deployment, p_subject, p_kind, p_owner, p_version, p_is_automatic, p_at_ms, p_at_ms, p_at_ms)
    ON CONFLICT ("deployment_id", "subject", "uri") DO UPDATE SET "status" = 'pending', "tries" = 0, "claim" = NULL, "problem" = NULL,
      "version" = p_version, "is_automatic" = queued."is_automatic" AND p_is_automatic, "next_ms" = p_at_ms, "queued_ms" = p_at_ms,
      "updated_ms" = p_at_ms;
  PERFORM pg_notify('phat_publications', '');
  RETURN TRUE;
END $$;

-- Queues a run's evidence in the transaction that ends the run. For a deployment that does not publish, this is one index lookup.
CREATE FUNCTION publish_ended_run() RETURNS TRIGGER LANGUAGE plpgsql AS $$
DECLARE
  publisher TEXT;
BEGIN
  SELECT "owner" INTO publisher FROM "auto_publish" WHERE "deployment_id" = NEW."deployment_id";
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  IF NOT queue_publication(NEW."deployment_id", NEW."id", 'evidence', publisher, NEW."version", TRUE, LEAST(NEW."ended_ms", clock_ms())) THEN
    -- Runs end in group commits, which could deadlock if they waited for this row.
    UPDATE "auto_publish" SET "overflow_ms" = NEW."ended_ms" WHERE "deployment_id" = (
      SELECT "deployment_id" FROM "auto_publish" WHERE "deployment_id" = NEW."deployment_id" FOR NO KEY UPDATE SKIP LOCKED);
  END IF;
  RETURN NULL;
END $$;

-- A run that ended before it was prepared has no committee, and therefore no evidence.
CREATE TRIGGER run_publish AFTER UPDATE ON "run" FOR EACH ROW
  WHEN (NEW."ended_ms" IS NOT NULL AND (OLD."ended_ms" IS NULL OR OLD."status" <> NEW."status") AND NEW."prepared" IS NOT NULL)
  EXECUTE FUNCTION publish_ended_run();
