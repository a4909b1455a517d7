-- installation only
ALTER TABLE "nonce" ADD COLUMN "rejection" JSONB, ADD COLUMN "cancelled_ms" BIGINT, ADD COLUMN "cancel_reason" TEXT;
CREATE INDEX "nonce_cancelled" ON "nonce" ("cancelled_ms") WHERE "cancelled_ms" IS NOT NULL;
