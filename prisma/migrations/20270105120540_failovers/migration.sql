-- installation only
ALTER TABLE "instance"
  ADD COLUMN "timeline" JSONB,
  ADD COLUMN "failovers" JSONB NOT NULL DEFAULT '[]',
  ADD COLUMN "failover_nonce" INTEGER NOT NULL DEFAULT 0;

-- Returns the server's timeline, which every promotion changes, and its system identifier, which a standby shares with its primary.
-- A server in recovery and some hosted servers refuse these calls. Catching that here keeps it out of the server's log, and lets the caller
-- tell a refusal from a lost connection.
CREATE FUNCTION current_timeline() RETURNS JSONB LANGUAGE plpgsql AS $$
DECLARE
  system_id TEXT;
BEGIN
  BEGIN
    SELECT system_identifier::TEXT INTO system_id FROM pg_control_system();
  EXCEPTION WHEN OTHERS THEN
    system_id := NULL;
  END;
  RETURN jsonb_build_object('system', system_id, 'id', left(pg_walfile_name(pg_current_wal_lsn()), 8));
EXCEPTION WHEN OTHERS THEN
  RETURN NULL;
END
$$;
