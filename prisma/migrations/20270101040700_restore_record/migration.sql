-- installation only
-- A restore of an older backup adds this column itself. An older version that restores such a database again turns it into text.
ALTER TABLE "instance" ADD COLUMN IF NOT EXISTS "restore" JSONB;
ALTER TABLE "instance" ALTER COLUMN "restore" TYPE JSONB USING "restore"::JSONB;
