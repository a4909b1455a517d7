-- installation only
ALTER TABLE "nonce" ADD COLUMN "deployment_id" TEXT, ADD COLUMN "was_blocking" BOOLEAN NOT NULL DEFAULT false;

UPDATE "nonce" SET "deployment_id" = (SELECT "deployment_id" FROM "run" WHERE "id" = split_part("ref", '/', 1))
  WHERE "status" = 'open' AND "purpose" = 'settlement';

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
    INSERT INTO "nonce" ("chain", "address", "nonce", "purpose", "ref", "status", "to", "data", "created_ms", "deployment_id")
      VALUES (chain_id, account_address, first + place, call->>'purpose', call->>'ref', 'open', call->>'to', call->>'data', at_ms,
        call->>'deployment')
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
