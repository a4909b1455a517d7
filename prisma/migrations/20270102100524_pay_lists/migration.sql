-- installation only
CREATE TABLE "known_id" (
    "deployment_id" TEXT NOT NULL,
    "job" TEXT NOT NULL,
    "folded" TEXT NOT NULL,
    "id" TEXT NOT NULL,
    CONSTRAINT "known_id_pkey" PRIMARY KEY ("deployment_id", "job", "folded")
);

-- The items of a pay list's rows open before their run ends, and outlast its end.
CREATE OR REPLACE FUNCTION set_open_items(target text, deployment text, number integer, items jsonb, at_ms bigint, sent bigint DEFAULT NULL::bigint, scope text DEFAULT NULL::text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM "open_item" WHERE "run_id" = target AND "closed_ms" IS NULL AND NOT items @> jsonb_build_array(jsonb_build_object('slot', "slot"))
    AND (scope IS NULL OR scope = 'trigger' AND "slot" = -1) AND starts_with("key", 'effect/') IS NOT TRUE
    AND "slot" NOT BETWEEN 600000 AND 799999;
  INSERT INTO "open_item" AS kept ("run_id", "slot", "deployment_id", "run_number", "kind", "chain", "receiver", "valid_until_ms", "can_retry", "key",
      "reason", "remedy", "opened_ms", "sent_ms")
    SELECT target, i."slot", deployment, number, i."kind", i."chain", i."receiver", i."validUntilMs", COALESCE(i."canRetry", FALSE), i."key",
      i."reason", i."remedy", at_ms, sent
    FROM jsonb_to_recordset(items) AS i("slot" INT, "kind" TEXT, "chain" TEXT, "receiver" TEXT, "validUntilMs" BIGINT, "canRetry" BOOLEAN,
      "key" TEXT, "reason" TEXT, "remedy" TEXT)
    ON CONFLICT ("run_id", "slot") DO UPDATE SET "can_retry" = EXCLUDED."can_retry", "key" = EXCLUDED."key", "reason" = EXCLUDED."reason",
      "remedy" = EXCLUDED."remedy" WHERE kept."closed_ms" IS NULL;
END $function$;
