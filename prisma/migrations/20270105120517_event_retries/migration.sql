-- installation only
-- Earlier releases offered a retry only for a pruned event. Now every event of the last 7 days has one, unless a worker has signed for it.
UPDATE "open_item" o SET "can_retry" = TRUE
  FROM "run" r JOIN "deployment" d ON d."id" = r."deployment_id"
  WHERE r."id" = o."run_id" AND o."slot" = -1 AND o."closed_ms" IS NULL AND NOT o."can_retry" AND d."status" <> 'closed'
    AND r."status" IN ('refused', 'failed', 'skipped', 'cancelled')
    AND r."input"->>'kind' IN ('event', 'substrate-event', 'state')
    AND r."input"#>'{block,timeMs}' > to_jsonb(clock_ms() - 7 * 86400000::bigint)
    -- An event that has waited too long has a run that was created as skipped. A request for randomness then lacks its proof.
    AND (kind_of_run(r) IN ('event', 'event_retry') OR kind_of_run(r) = 'lost_work' AND NOT starts_with(r."trigger_key", 'random-request:'))
    AND COALESCE(o."cause", '') NOT IN ('retry_refused', 'call_repeats')
    -- Only its reason tells whether the writes of a handled run were found on the chain.
    AND (o."cause" IS DISTINCT FROM 'already_handled' OR strpos(o."reason", 'The chain does not show') > 0)
    AND NOT EXISTS (SELECT FROM "attestation" a WHERE a."run_id" = r."id")
    AND NOT EXISTS (SELECT FROM "packed_run" p WHERE p."run_id" = r."id" AND cardinality(p."slots") > 0);
