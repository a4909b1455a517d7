-- installation only
CREATE TABLE "call_scan" (
    "deployment_id" TEXT NOT NULL,
    "chain" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "block" BIGINT,
    "time_ms" BIGINT NOT NULL,
    "searched_ms" BIGINT NOT NULL,
    "unsearchable_ms" BIGINT,
    CONSTRAINT "call_scan_pkey" PRIMARY KEY ("deployment_id", "chain")
);

CREATE TABLE "unknown_call" (
    "deployment_id" TEXT NOT NULL,
    "chain" TEXT NOT NULL,
    "run_id" TEXT NOT NULL,
    "slot" INTEGER NOT NULL,
    "receiver" TEXT NOT NULL,
    "hash" TEXT NOT NULL,
    "time_ms" BIGINT NOT NULL,
    "delivered" BOOLEAN NOT NULL,
    "work" TEXT,
    "summary" TEXT NOT NULL,
    "status" TEXT NOT NULL,
    "updated_ms" BIGINT NOT NULL,
    "matched_by" TEXT,
    CONSTRAINT "unknown_call_pkey" PRIMARY KEY ("deployment_id", "run_id", "slot", "chain")
);
CREATE INDEX "unknown_call_deployment_id_work_idx" ON "unknown_call"("deployment_id", "work");

-- Calls and restores from before the installation's last activity are not searched, so an upgrade holds no call.
ALTER TABLE "deployment" ADD COLUMN "calls_known_ms" BIGINT;
UPDATE "deployment" SET "calls_known_ms" = GREATEST((SELECT max("created_ms") FROM "run"),
  (SELECT max(GREATEST("created_ms", "recalled_ms")) FROM "deployment"));
