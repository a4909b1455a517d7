-- A settlement no longer stores a third copy of its calldata, which had to be compressed and moved to the TOAST table.
CREATE OR REPLACE FUNCTION reserve_nonces(chain_id text, account_address text, first integer, calls jsonb)
 RETURNS jsonb
 LANGUAGE plpgsql
AS $function$
DECLARE
  upcoming INT;
  call JSONB;
  s JSONB;
  at_ms BIGINT;
  place INT := 0;
BEGIN
  SELECT "next_nonce" INTO upcoming FROM "account" WHERE "chain" = chain_id AND "address" = account_address FOR UPDATE;
  IF upcoming IS NULL OR upcoming <> first THEN
    RETURN jsonb_build_object('next', upcoming);
  END IF;
  FOR call IN SELECT * FROM jsonb_array_elements(calls) LOOP
    at_ms := (call->>'atMs')::bigint;
    INSERT INTO "nonce" ("chain", "address", "nonce", "purpose", "ref", "status", "to", "data", "created_ms")
      VALUES (chain_id, account_address, first + place, call->>'purpose', call->>'ref', 'open', call->>'to', call->>'data', at_ms)
      ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
      RAISE EXCEPTION 'taken' USING ERRCODE = 'PH001';
    END IF;
    INSERT INTO "tx" ("hash", "chain", "address", "nonce", "raw", "gas", "signed_at_block", "max_fee_per_gas_wei", "max_priority_fee_per_gas_wei",
        "created_ms")
      VALUES (call->>'hash', chain_id, account_address, first + place, call->>'raw', call->>'gas', (call->>'signedAtBlock')::bigint,
        call->>'maxFeePerGasWei', call->>'maxPriorityFeePerGasWei', at_ms);
    IF call ? 'settlement' THEN
      s := call->'settlement';
      -- Lock the run before its settlement, as every other function does.
      IF NOT advance_run(call->'change') THEN
        RAISE EXCEPTION 'taken' USING ERRCODE = 'PH001';
      END IF;
      -- A slot is only signed again after its transaction reverted or its delivery failed. The calldata is stored with the nonce.
      INSERT INTO "settlement" ("run_id", "slot", "chain", "account", "nonce", "anchor", "receiver", "payload", "report", "data",
          "status", "tx_hash", "valid_until_ms", "created_ms", "updated_ms")
        VALUES (s->>'run', (s->>'slot')::int, chain_id, account_address, first + place, s->>'anchor', s->>'receiver', s->>'payload', s->'report',
          '0x', 'signed', call->>'hash', (s->>'validUntilMs')::bigint, at_ms, at_ms)
        ON CONFLICT DO NOTHING;
      IF NOT FOUND THEN
        UPDATE "settlement" SET "chain" = chain_id, "account" = account_address, "nonce" = first + place,
            "status" = 'signed', "tx_hash" = call->>'hash', "block_number" = NULL, "block_hash" = NULL, "updated_ms" = at_ms,
            "gas_used" = CASE WHEN "status" = 'final' THEN NULL ELSE "gas_used" END,
            "gas_price_wei" = CASE WHEN "status" = 'final' THEN NULL ELSE "gas_price_wei" END
          WHERE "run_id" = s->>'run' AND "slot" = (s->>'slot')::int AND ("status" = 'reverted' OR ("status" = 'final' AND NOT "delivered"));
        IF NOT FOUND THEN
          RAISE EXCEPTION 'taken' USING ERRCODE = 'PH001';
        END IF;
      END IF;
    END IF;
    place := place + 1;
  END LOOP;
  UPDATE "account" SET "next_nonce" = first + place WHERE "chain" = chain_id AND "address" = account_address;
  -- Wake the chain's transaction monitor.
  PERFORM pg_notify('phat_chains', chain_id);
  RETURN jsonb_build_object('next', first + place, 'done', TRUE);
EXCEPTION WHEN SQLSTATE 'PH001' THEN
  RETURN jsonb_build_object('taken', place);
END $function$;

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
    -- The nonce and its transaction hold the calldata, and an older settlement has a third copy.
    UNION ALL SELECT 2000 + pg_column_size(s."report") + 3 * pg_column_size(s."data") + COALESCE((
        SELECT 2 * pg_column_size(n."data") FROM "nonce" n
        WHERE s."data" = '0x' AND (n."chain", n."address", n."nonce") = (s."chain", s."account", s."nonce")), 0)
      FROM "settlement" s WHERE s."run_id" = run_key) AS sizes);
END $function$;

CREATE OR REPLACE FUNCTION recount_write()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  was_mined BOOLEAN;
  is_mined BOOLEAN;
  old_gas BIGINT;
  new_gas BIGINT;
BEGIN
  -- Almost every settlement changes only before its run is added to the totals.
  IF NOT EXISTS (SELECT 1 FROM "agreement" WHERE "run_id" = NEW."run_id" AND "judged") THEN
    RETURN NULL;
  END IF;
  was_mined := OLD."gas_used" IS NOT NULL AND OLD."status" IN ('included', 'final');
  is_mined := NEW."gas_used" IS NOT NULL AND NEW."status" IN ('included', 'final');
  -- A redelivery clears the gas of the first transaction from the row, but that gas was spent.
  old_gas := CASE WHEN was_mined AND NEW."gas_used" IS NOT NULL THEN OLD."gas_used" ELSE 0 END;
  new_gas := CASE WHEN is_mined THEN NEW."gas_used" ELSE 0 END;
  INSERT INTO "write_tally" AS tally ("deployment_id", "chain", "values", "gas", "wei")
    SELECT r."deployment_id", NEW."chain",
      (is_mined AND NEW."delivered" IS NOT FALSE)::int - (was_mined AND OLD."delivered" IS NOT FALSE)::int, new_gas - old_gas,
      new_gas * COALESCE(NEW."gas_price_wei", '0')::numeric - old_gas * COALESCE(OLD."gas_price_wei", '0')::numeric
    FROM "run" r WHERE r."id" = NEW."run_id"
    ON CONFLICT ("deployment_id", "chain") DO UPDATE SET
      "values" = tally."values" + EXCLUDED."values", "gas" = tally."gas" + EXCLUDED."gas", "wei" = tally."wei" + EXCLUDED."wei";
  RETURN NULL;
END $function$;
