-- installation only
-- The engine finishes what SQL cannot do, because it must replay runs and read chains. A new installation has no row yet.
ALTER TABLE "instance" ADD COLUMN "has_payments_to_migrate" BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE "instance" SET "has_payments_to_migrate" = TRUE;
