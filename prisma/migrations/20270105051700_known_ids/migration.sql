-- installation only
-- Calls that were found earlier keep holding every payment.
ALTER TABLE "unknown_call" ADD COLUMN "has_known_ids" BOOLEAN NOT NULL DEFAULT false;
