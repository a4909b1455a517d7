-- installation only
ALTER TABLE "instance" ADD COLUMN "backup_ms" BIGINT, ADD COLUMN "monitor" JSONB;
ALTER TABLE "operator" ADD COLUMN "banned_ms" BIGINT;
