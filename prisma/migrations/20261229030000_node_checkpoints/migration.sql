-- The newest journal position that a node has signed. Polls return it, so that a node notices when its journal was rolled back.
ALTER TABLE "operator" ADD COLUMN "checkpoint" JSONB;
