-- Deployments that were recovered from their operators' nodes. No existing row is rewritten.
ALTER TABLE "deployment" ADD COLUMN "origin" JSONB, ADD COLUMN "transfer" JSONB;
ALTER TABLE "state" ADD COLUMN "recovered" JSONB;
