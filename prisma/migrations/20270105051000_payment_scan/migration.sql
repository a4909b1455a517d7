-- installation only
-- The table starts empty, so the engine searches the whole history of each job that already exists.
CREATE TABLE "payment_scan" (
    "deployment_id" TEXT NOT NULL,
    "chain" TEXT NOT NULL,
    "safe" TEXT NOT NULL,
    "job" TEXT NOT NULL,
    "block" BIGINT NOT NULL,
    "until_ms" BIGINT NOT NULL,
    "unsearched_from" BIGINT,
    "unsearched_to" BIGINT,
    "unsearched_until_ms" BIGINT,
    CONSTRAINT "payment_scan_pkey" PRIMARY KEY ("deployment_id", "chain", "safe", "job")
);
