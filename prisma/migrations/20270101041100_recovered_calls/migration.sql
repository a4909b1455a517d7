-- installation only
CREATE TABLE "recovered_call" (
    "run_id" TEXT NOT NULL,
    "slot" INTEGER NOT NULL,
    "deployment_id" TEXT NOT NULL,
    "call" TEXT NOT NULL,
    "check_ms" BIGINT,
    CONSTRAINT "recovered_call_pkey" PRIMARY KEY ("run_id", "slot"),
    CONSTRAINT "recovered_call_deployment_id_fkey" FOREIGN KEY ("deployment_id") REFERENCES "deployment"("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE INDEX "recovered_call_check_ms_idx" ON "recovered_call"("check_ms");

ALTER TABLE "deployment" ADD COLUMN "recalls_due" INTEGER NOT NULL DEFAULT 0, ADD COLUMN "recalled_ms" BIGINT;
-- A deployment that has run since an earlier release restored it is not reported as freshly restored.
UPDATE "deployment" d SET "recalled_ms" = (SELECT max("created_ms") FROM "run" WHERE "deployment_id" = d."id") WHERE "founders" IS NOT NULL;
