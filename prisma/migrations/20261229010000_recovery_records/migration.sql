-- What a node keeps so that its deployments can continue on another installation. The table stays empty in an installation's database.
CREATE TABLE "workers"."recovery_record" (
    "worker" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "deployment" TEXT NOT NULL,
    "major" BIGINT NOT NULL,
    "minor" BIGINT NOT NULL,
    "name" TEXT NOT NULL,
    "content" TEXT NOT NULL,
    "created_ms" BIGINT NOT NULL,
    CONSTRAINT "recovery_record_pkey" PRIMARY KEY ("worker", "kind", "deployment", "major", "minor", "name")
);
