-- Earlier outages cannot be reconstructed, so the first engine that starts inserts the only row.
CREATE TABLE "engine_heartbeat" (
    "id" INTEGER NOT NULL,
    "seen_ms" BIGINT NOT NULL,

    CONSTRAINT "engine_heartbeat_pkey" PRIMARY KEY ("id")
);

ALTER TABLE "operator" ADD COLUMN "deployments" INTEGER NOT NULL DEFAULT 0, ADD COLUMN "missed_deployments" INTEGER NOT NULL DEFAULT 0;
