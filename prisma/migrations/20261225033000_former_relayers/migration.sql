-- An engine that begins to watch a chain says which account pays there.
ALTER TABLE "account" ADD COLUMN "is_former" BOOLEAN NOT NULL DEFAULT false;
