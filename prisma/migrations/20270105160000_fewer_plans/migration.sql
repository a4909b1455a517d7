-- installation only
CREATE OR REPLACE FUNCTION advance_run(change run_change)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  current "run"%ROWTYPE;
  at_ms BIGINT := change."atMs";
  settled settlement_change := change."settlement";
  wake BIGINT;
  seq INT;
  changed "run"%ROWTYPE;
BEGIN
  SELECT * INTO current FROM "run" WHERE "id" = change."run" FOR UPDATE;
  IF NOT FOUND OR current."status" <> ALL(change."from") THEN
    RETURN FALSE;
  END IF;
  -- A subquery has an IF of its own. Joined to its precondition with AND, it would be planned again in every call.
  IF change."endedMs" IS NOT NULL THEN
    IF EXISTS (SELECT 1 FROM "settlement" WHERE "run_id" = current."id"
        AND "status" IN ('signed', 'broadcast', 'included') AND "slot" IS DISTINCT FROM settled."slot") THEN
      RETURN FALSE;
    END IF;
  END IF;
  IF change."unlessEffectPending" THEN
    IF EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
      RETURN FALSE;
    END IF;
  END IF;
  changed := current;
  IF current."kind" IS NULL THEN
    changed."kind" := kind_of_run(current);
  END IF;
  changed."status" := COALESCE(change."to", current."status");
  changed."ended_ms" := CASE WHEN change."setsEnd" THEN change."endedMs" ELSE current."ended_ms" END;
  changed."released" := COALESCE(change."release", current."released");
  changed."retrying_since_ms" := COALESCE(change."retryingSinceMs", CASE WHEN NOT change."setsEnd" THEN current."retrying_since_ms" END);
  changed."waits_for" := CASE
    WHEN change."setsEnd" OR changed."status" <> current."status" OR change."retryingSinceMs" IS NOT NULL THEN change."waitsFor"
    -- A run that is parked, or has only effects left, has let later runs start. A late report of a delay must not take that back.
    WHEN change."setsWait" AND current."waits_for" IS DISTINCT FROM 'owner' AND current."retrying_since_ms" IS NULL THEN change."waitsFor"
    ELSE current."waits_for" END;
  wake := CASE
    -- Somebody else wants it looked at since it was claimed.
    WHEN change."checksWake" AND current."wake_ms" IS DISTINCT FROM change."seenWakeMs"
      THEN LEAST(current."wake_ms", change."wakeMs")
    WHEN change."setsWake" THEN change."wakeMs"
    ELSE current."wake_ms" END;
  IF change."agreement" IS NOT NULL THEN
    INSERT INTO "agreement" ("run_id", "set_hash", "agreement", "created_ms")
      VALUES (current."id", change."agreement"->>'setHash', change."agreement", at_ms)
      ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
  END IF;
  IF change."observations" IS NOT NULL THEN
    INSERT INTO "observation" ("run_id", "worker", "body", "signature", "hash", "exchanges", "trace", "received_ms")
      SELECT current."id", o->>'worker', o->'body', o->>'signature', o->>'hash', o->'exchanges', o->'trace', at_ms
      FROM jsonb_array_elements(change."observations") AS o
      ON CONFLICT DO NOTHING;
  END IF;
  IF change."attestations" IS NOT NULL THEN
    INSERT INTO "attestation" ("run_id", "worker", "slot", "digest", "signature", "created_ms")
      SELECT current."id", a->>'worker', (a->>'slot')::int, a->>'digest', a->>'signature', at_ms
      FROM jsonb_array_elements(change."attestations") AS a
      ON CONFLICT DO NOTHING;
  END IF;
  IF change."states" IS NOT NULL THEN
    INSERT INTO "state" ("deployment_id", "step", "version", "value", "run_id")
      SELECT current."deployment_id", s->>'step', (s->>'version')::int, s->'value', current."id"
      FROM jsonb_array_elements(change."states") AS s
      WHERE NOT EXISTS (SELECT 1 FROM "state" WHERE "deployment_id" = current."deployment_id" AND "version" = (s->>'version')::int)
      ON CONFLICT DO NOTHING;
  END IF;
  IF settled."slot" IS NOT NULL THEN
    UPDATE "settlement" SET
        "status" = COALESCE(settled."status", "status"),
        "tx_hash" = COALESCE(settled."txHash", "tx_hash"),
        "block_number" = CASE WHEN change."setsBlock" THEN settled."blockNumber" ELSE "block_number" END,
        "block_hash" = CASE WHEN change."setsBlockHash" THEN settled."blockHash" ELSE "block_hash" END,
        "gas_used" = COALESCE(settled."gasUsed", "gas_used"),
        "gas_price_wei" = COALESCE(settled."gasPriceWei", "gas_price_wei"),
        "delivered" = CASE WHEN change."setsDelivered" THEN settled."delivered" ELSE "delivered" END,
        "superseded" = CASE WHEN change."setsDelivered" THEN COALESCE(settled."superseded", FALSE) ELSE "superseded" END,
        "unwritten" = CASE WHEN change."setsDelivered" THEN settled."unwritten" ELSE "unwritten" END,
        "updated_ms" = at_ms
      WHERE "run_id" = current."id" AND "slot" = settled."slot" AND "status" = ANY(settled."from");
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
    IF settled."nonceStatus" IS NOT NULL THEN
      UPDATE "nonce" AS n SET "status" = settled."nonceStatus", "tx_hash" = settled."txHash",
          "block_number" = s."block_number", "block_hash" = s."block_hash"
        FROM "settlement" s WHERE s."run_id" = current."id" AND s."slot" = settled."slot"
          AND n."chain" = s."chain" AND n."address" = s."account" AND n."nonce" = s."nonce";
    END IF;
  END IF;
  IF change."effects" IS NOT NULL THEN
    INSERT INTO "effect" AS kept ("run_id", "step", "status", "tries", "worker", "detail", "remedy", "next_ms", "failing_since_ms",
        "recipients", "created_ms", "updated_ms")
      SELECT current."id", e->>'step', e->>'status', COALESCE((e->>'tries')::int, 0), e->>'worker', COALESCE(e->>'detail', ''),
        COALESCE(e->>'remedy', ''), (e->>'nextMs')::bigint, (e->>'failingSinceMs')::bigint, NULLIF(e->'recipients', 'null'), at_ms, at_ms
      FROM jsonb_array_elements(change."effects") AS e
      ON CONFLICT ("run_id", "step") DO UPDATE SET
        "status" = EXCLUDED."status", "tries" = EXCLUDED."tries", "worker" = EXCLUDED."worker", "detail" = EXCLUDED."detail",
        "remedy" = EXCLUDED."remedy", "next_ms" = EXCLUDED."next_ms", "failing_since_ms" = EXCLUDED."failing_since_ms",
        "recipients" = EXCLUDED."recipients", "updated_ms" = EXCLUDED."updated_ms"
        WHERE kept."status" = 'pending';
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
    IF change."effects" @> '[{"status": "done"}]' THEN
      -- An effect that was sent again and has succeeded needs its item no longer.
      DELETE FROM "open_item" WHERE "run_id" = current."id" AND starts_with("key", 'effect/')
        AND change."effects" @> jsonb_build_array(jsonb_build_object('step', substr("key", 8), 'status', 'done'));
    END IF;
  END IF;
  -- A resend tries the refused recipients again, and still leaves out those that have accepted the message.
  IF change."resendEffect" IS NOT NULL THEN
    UPDATE "effect" SET "status" = 'pending', "tries" = 0, "worker" = NULL, "detail" = '', "remedy" = '',
        "recipients" = "recipients" || '{"refused": []}', "updated_ms" = at_ms
      WHERE "run_id" = current."id" AND "step" = change."resendEffect" AND "status" = 'failed';
    IF NOT FOUND THEN
      RETURN FALSE;
    END IF;
    -- A dismissed item would keep the effect from getting another one if it is given up again.
    DELETE FROM "open_item" WHERE "run_id" = current."id" AND "key" = 'effect/' || change."resendEffect" AND "closed_ms" IS NOT NULL;
  END IF;
  -- Nobody has to look at a run that ended, unless one of its effects is still to be performed.
  IF changed."ended_ms" IS NOT NULL AND NOT change."setsWake" THEN
    IF NOT EXISTS (SELECT 1 FROM "effect" WHERE "run_id" = current."id" AND "status" = 'pending') THEN
      wake := NULL;
    END IF;
  END IF;
  -- A queued run lets the next one start once it no longer blocks. A waiting retry keeps its place, although it blocks no unqueued run.
  changed."turn" := CASE WHEN current."turn" IS NULL THEN NULL
    WHEN change."release" OR changed."status" <> 'due' AND NOT blocks_later_runs(changed) THEN 'passed'
    ELSE COALESCE(change."turn", current."turn") END;
  IF change."openItems" IS NOT NULL THEN
    IF change."openItems" <> '[]' OR EXISTS (SELECT FROM "open_item" WHERE "run_id" = current."id") THEN
      PERFORM set_open_items(current."id", current."deployment_id", current."number", change."openItems", at_ms,
        change."itemsSentMs", change."itemScope");
    END IF;
  END IF;
  IF change."supersedes" IS NOT NULL THEN
    UPDATE "open_item" SET "closed_ms" = at_ms, "closed_as" = 'superseded' WHERE ("run_id", "slot") IN (
      SELECT "run_id", "slot" FROM "open_item" WHERE "deployment_id" = current."deployment_id" AND "closed_ms" IS NULL AND "key" IS NOT NULL
        AND "key" = ANY(change."supersedes") AND "run_number" < current."number"
        AND (starts_with("key", 'feed/') AND "sent_ms" > change."itemsSentMs") IS NOT TRUE
      FOR NO KEY UPDATE SKIP LOCKED);
  END IF;
  seq := append_events(current."id", current."last_seq", change."events", at_ms);
  UPDATE "run" SET
      "status" = changed."status",
      "kind" = changed."kind",
      "waits_for" = changed."waits_for",
      "reason" = COALESCE(change."reason", "reason"),
      "prepared" = COALESCE(change."prepared", "prepared"),
      "deadline_ms" = COALESCE(change."deadlineMs", "deadline_ms"),
      "ended_ms" = changed."ended_ms",
      "retrying_since_ms" = changed."retrying_since_ms",
      "wake_ms" = wake,
      "turn" = changed."turn",
      "released" = changed."released",
      "version" = COALESCE(change."version", "version"),
      "epoch" = COALESCE(change."epoch", "epoch"),
      "sent_ms" = COALESCE((change."times")."sentMs", "sent_ms"),
      "report_ms" = COALESCE((change."times")."reportMs", "report_ms"),
      "last_seq" = seq
    WHERE "id" = current."id";
  IF (change."setsWake" AND wake <= at_ms) OR changed."turn" <> current."turn" THEN
    PERFORM pg_notify('phat_runs', '');
  END IF;
  RETURN TRUE;
END $function$;
