-- installation only
ALTER TABLE "settlement" ADD COLUMN "unwritten" JSONB;

-- A settlement of a feed group records the feeds that did not take their values.
CREATE OR REPLACE FUNCTION advance_run(change jsonb)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  current "run"%ROWTYPE;
  at_ms BIGINT := (change->>'atMs')::bigint;
  ended BIGINT;
  wake BIGINT;
  seq INT;
  next_turn TEXT;
BEGIN
  SELECT * INTO current FROM "run" WHERE "id" = change->>'run' FOR UPDATE;
  IF NOT FOUND OR NOT (change->'from' ? current."status") THEN
    RETURN FALSE;
  END IF;
  IF change->>'endedMs' IS NOT NULL AND EXISTS (SELECT 1 FROM "settlement" WHERE "run_id" = current."id"
      AND "status" IN ('signed', 'broadcast', 'included') AND "slot" IS DISTINCT FROM (change->'settlement'->>'slot')::int) THEN
    RETURN FALSE;
  END IF;
  IF change ? 'unlessEffectPending' AND EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
    RETURN FALSE;
  END IF;
  ended := CASE WHEN change ? 'endedMs' THEN (change->>'endedMs')::bigint ELSE current."ended_ms" END;
  wake := CASE
    -- Somebody else wants it looked at since it was claimed.
    WHEN change ? 'seenWakeMs' AND current."wake_ms" IS DISTINCT FROM (change->>'seenWakeMs')::bigint
      THEN LEAST(current."wake_ms", (change->>'wakeMs')::bigint)
    WHEN change ? 'wakeMs' THEN (change->>'wakeMs')::bigint
    ELSE current."wake_ms" END;
  IF change ? 'agreement' THEN
    INSERT INTO "agreement" ("run_id", "set_hash", "agreement", "created_ms")
      VALUES (current."id", change->'agreement'->>'setHash', change->'agreement', at_ms)
      ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  IF change ? 'observations' THEN
    INSERT INTO "observation" ("run_id", "worker", "body", "signature", "hash", "exchanges", "trace", "received_ms")
      SELECT current."id", o->>'worker', o->'body', o->>'signature', o->>'hash', o->'exchanges', o->'trace', at_ms
      FROM jsonb_array_elements(change->'observations') AS o
      ON CONFLICT DO NOTHING;
  END IF;
  IF change ? 'attestations' THEN
    INSERT INTO "attestation" ("run_id", "worker", "slot", "digest", "signature", "created_ms")
      SELECT current."id", a->>'worker', (a->>'slot')::int, a->>'digest', a->>'signature', at_ms
      FROM jsonb_array_elements(change->'attestations') AS a
      ON CONFLICT DO NOTHING;
  END IF;
  IF change ? 'states' THEN
    INSERT INTO "state" ("deployment_id", "step", "version", "value", "run_id")
      SELECT current."deployment_id", s->>'step', (s->>'version')::int, s->'value', current."id"
      FROM jsonb_array_elements(change->'states') AS s
      WHERE NOT EXISTS (SELECT 1 FROM "state" WHERE "deployment_id" = current."deployment_id" AND "version" = (s->>'version')::int)
      ON CONFLICT DO NOTHING;
  END IF;
  IF change ? 'settlement' THEN
    UPDATE "settlement" SET
        "status" = COALESCE(s->>'status', "status"),
        "tx_hash" = COALESCE(s->>'txHash', "tx_hash"),
        "block_number" = CASE WHEN s ? 'blockNumber' THEN (s->>'blockNumber')::bigint ELSE "block_number" END,
        "block_hash" = CASE WHEN s ? 'blockHash' THEN s->>'blockHash' ELSE "block_hash" END,
        "gas_used" = COALESCE((s->>'gasUsed')::bigint, "gas_used"),
        "gas_price_wei" = COALESCE(s->>'gasPriceWei', "gas_price_wei"),
        "delivered" = CASE WHEN s ? 'delivered' THEN (s->>'delivered')::boolean ELSE "delivered" END,
        "superseded" = CASE WHEN s ? 'delivered' THEN COALESCE((s->>'superseded')::boolean, FALSE) ELSE "superseded" END,
        "unwritten" = CASE WHEN s ? 'delivered' THEN s->'unwritten' ELSE "unwritten" END,
        "updated_ms" = at_ms
      FROM (SELECT change->'settlement' AS s) AS given
      WHERE "run_id" = current."id" AND "slot" = (s->>'slot')::int AND s->'from' ? "status";
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
    IF change->'settlement' ? 'nonceStatus' THEN
      UPDATE "nonce" AS n SET "status" = change->'settlement'->>'nonceStatus', "tx_hash" = change->'settlement'->>'txHash',
          "block_number" = s."block_number", "block_hash" = s."block_hash"
        FROM "settlement" s WHERE s."run_id" = current."id" AND s."slot" = (change->'settlement'->>'slot')::int
          AND n."chain" = s."chain" AND n."address" = s."account" AND n."nonce" = s."nonce";
    END IF;
  END IF;
  IF change ? 'effects' THEN
    INSERT INTO "effect" AS kept ("run_id", "step", "status", "tries", "worker", "detail", "remedy", "next_ms", "failing_since_ms",
        "recipients", "created_ms", "updated_ms")
      SELECT current."id", e->>'step', e->>'status', COALESCE((e->>'tries')::int, 0), e->>'worker', COALESCE(e->>'detail', ''),
        COALESCE(e->>'remedy', ''), (e->>'nextMs')::bigint, (e->>'failingSinceMs')::bigint, NULLIF(e->'recipients', 'null'), at_ms, at_ms
      FROM jsonb_array_elements(change->'effects') AS e
      ON CONFLICT ("run_id", "step") DO UPDATE SET
        "status" = EXCLUDED."status", "tries" = EXCLUDED."tries", "worker" = EXCLUDED."worker", "detail" = EXCLUDED."detail",
        "remedy" = EXCLUDED."remedy", "next_ms" = EXCLUDED."next_ms", "failing_since_ms" = EXCLUDED."failing_since_ms",
        "recipients" = EXCLUDED."recipients", "updated_ms" = EXCLUDED."updated_ms"
        WHERE kept."status" = 'pending';
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  -- A resend tries the refused recipients again, and still leaves out those that have accepted the message.
  IF change ? 'resendEffect' THEN
    UPDATE "effect" SET "status" = 'pending', "tries" = 0, "worker" = NULL, "detail" = '', "remedy" = '',
        "recipients" = "recipients" || '{"refused": []}', "updated_ms" = at_ms
      WHERE "run_id" = current."id" AND "step" = change->>'resendEffect' AND "status" = 'failed';
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  -- Nobody has to look at a run that ended, unless one of its effects is still to be performed.
  IF ended IS NOT NULL AND NOT (change ? 'wakeMs')
      AND NOT EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
    wake := NULL;
  END IF;
  -- A queued run lets the next one start once it has ended or only retries its effects. An earlier hand-over is in `change`.
  next_turn := CASE WHEN current."turn" IS NULL THEN NULL WHEN ended IS NOT NULL OR change ? 'retryingSinceMs' THEN 'passed'
    ELSE COALESCE(change->>'turn', current."turn") END;
  IF change ? 'openItems' AND (change->'openItems' <> '[]' OR EXISTS (SELECT FROM "open_item" WHERE "run_id" = current."id")) THEN
    PERFORM set_open_items(current."id", current."deployment_id", current."number", change->'openItems', at_ms,
      (change->>'itemsSentMs')::bigint);
  END IF;
  IF change ? 'supersedes' THEN
    UPDATE "open_item" SET "closed_ms" = at_ms, "closed_as" = 'superseded' WHERE ("run_id", "slot") IN (
      SELECT "run_id", "slot" FROM "open_item" WHERE "deployment_id" = current."deployment_id" AND "closed_ms" IS NULL AND "key" IS NOT NULL
        AND "key" = ANY(ARRAY(SELECT jsonb_array_elements_text(change->'supersedes'))) AND "run_number" < current."number"
        AND (starts_with("key", 'feed/') AND "sent_ms" > (change->>'itemsSentMs')::bigint) IS NOT TRUE
      FOR NO KEY UPDATE SKIP LOCKED);
  END IF;
  -- An effect can be given up after its run has ended for another reason.
  IF current."turn" IS NOT NULL AND ended IS NOT NULL AND COALESCE(change->>'to', current."status") IN ('failed', 'partly_settled') THEN
    INSERT INTO "open_item" ("run_id", "slot", "deployment_id", "run_number", "kind", "reason", "remedy", "opened_ms")
      SELECT current."id", -1, current."deployment_id", current."number", 'trigger', "detail", "remedy", at_ms FROM "effect"
      WHERE "run_id" = current."id" AND "status" = 'failed' ORDER BY "step" LIMIT 1
      ON CONFLICT DO NOTHING;
  END IF;
  seq := append_events(current."id", current."last_seq", change->'events', at_ms);
  UPDATE "run" SET
      "status" = COALESCE(change->>'to', "status"),
      "reason" = COALESCE(change->>'reason', "reason"),
      "prepared" = COALESCE(change->'prepared', "prepared"),
      "deadline_ms" = COALESCE((change->>'deadlineMs')::bigint, "deadline_ms"),
      "ended_ms" = ended,
      "retrying_since_ms" = COALESCE((change->>'retryingSinceMs')::bigint, CASE WHEN NOT change ? 'endedMs' THEN "retrying_since_ms" END),
      "wake_ms" = wake,
      "turn" = next_turn,
      "version" = COALESCE((change->>'version')::int, "version"),
      "epoch" = COALESCE((change->>'epoch')::int, "epoch"),
      "sent_ms" = COALESCE((change#>>'{times,sentMs}')::bigint, "sent_ms"),
      "report_ms" = COALESCE((change#>>'{times,reportMs}')::bigint, "report_ms"),
      "last_seq" = seq
    WHERE "id" = current."id";
  IF (change ? 'wakeMs' AND wake <= at_ms) OR next_turn <> current."turn" THEN
    PERFORM pg_notify('phat_runs', '');
  END IF;
  RETURN TRUE;
END $function$;
