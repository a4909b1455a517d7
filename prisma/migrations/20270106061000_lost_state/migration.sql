-- installation only
ALTER TABLE "call_scan" ADD COLUMN "state_lost_ms" BIGINT;
