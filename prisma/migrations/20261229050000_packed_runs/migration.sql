-- Engines move the details of older runs here in the background, so this migration rewrites no row.
CREATE TABLE "packed_run" (
    "run_id" TEXT NOT NULL,
    "details" BYTEA,
    "kept" BYTEA NOT NULL,
    "text_bytes" INTEGER NOT NULL,
    "slots" INTEGER[],

    CONSTRAINT "packed_run_pkey" PRIMARY KEY ("run_id")
);
ALTER TABLE "packed_run" ADD CONSTRAINT "packed_run_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "run"("id") ON DELETE RESTRICT ON UPDATE CASCADE;
-- Postgres need not try to compress these again.
ALTER TABLE "packed_run" ALTER COLUMN "details" SET STORAGE EXTERNAL, ALTER COLUMN "kept" SET STORAGE EXTERNAL;

ALTER TABLE "usage" ADD COLUMN "packed" INTEGER NOT NULL DEFAULT 0;

CREATE OR REPLACE FUNCTION run_bytes(run_key text)
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
BEGIN
  RETURN (SELECT sum("size") FROM (
    SELECT 1000 + pg_column_size("input") + COALESCE(pg_column_size("act"), 0) + COALESCE(pg_column_size("prepared"), 0) AS "size"
      FROM "run" WHERE "id" = run_key
    UNION ALL SELECT 250 + pg_column_size("data") FROM "event" WHERE "run_id" = run_key
    UNION ALL SELECT 520 + pg_column_size("body") + pg_column_size("exchanges") + pg_column_size("trace") FROM "observation" WHERE "run_id" = run_key
    UNION ALL SELECT 300 + pg_column_size("agreement") FROM "agreement" WHERE "run_id" = run_key
    UNION ALL SELECT 530 FROM "attestation" WHERE "run_id" = run_key
    -- The settlement's estimate below includes the row of a transaction, which takes about as much as the overhead of this row.
    UNION ALL SELECT COALESCE(pg_column_size("details"), 0) + pg_column_size("kept") FROM "packed_run" WHERE "run_id" = run_key
    -- The nonce and its transaction hold the calldata, and an older settlement has a third copy.
    UNION ALL SELECT 2000 + pg_column_size(s."report") + 3 * pg_column_size(s."data") + COALESCE((
        SELECT 2 * pg_column_size(n."data") FROM "nonce" n
        WHERE s."data" = '0x' AND (n."chain", n."address", n."nonce") = (s."chain", s."account", s."nonce")), 0)
      FROM "settlement" s WHERE s."run_id" = run_key) AS sizes);
END $function$;
