-- installation only
CREATE TABLE "event_proof" (
    "block" TEXT NOT NULL,
    "chain" TEXT NOT NULL,
    "nodes" TEXT[],

    CONSTRAINT "event_proof_pkey" PRIMARY KEY ("block")
);

-- A parked run is released while it is still observing: the state of its event is pruned, and it waits for its owner.
CREATE FUNCTION end_parked_run(target TEXT, why TEXT, at_ms BIGINT) RETURNS BOOLEAN LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT advance_run(jsonb_build_object('run', target, 'from', jsonb_build_array('observing'), 'to', 'cancelled',
      'reason', "reason" || ' ' || why, 'endedMs', at_ms, 'atMs', at_ms,
      'events', jsonb_build_array(jsonb_build_object('type', 'run.ended',
        'data', jsonb_build_object('end', 'cancelled', 'reason', "reason" || ' ' || why)))))
    FROM "run" WHERE "id" = target AND "status" = 'observing' AND "released");
END $$;

CREATE FUNCTION close_parked_event() RETURNS TRIGGER LANGUAGE plpgsql AS $$
BEGIN
  PERFORM end_parked_run(NEW."run_id", CASE NEW."closed_as" WHEN 'retried' THEN 'Its owner has retried it in a new run.'
    WHEN 'dismissed' THEN 'Its owner has dismissed it.' ELSE 'A later run has replaced it.' END, NEW."closed_ms");
  RETURN NULL;
END $$;

CREATE TRIGGER "open_item_close_parked" AFTER UPDATE ON "open_item" FOR EACH ROW
  WHEN (OLD."closed_ms" IS NULL AND NEW."closed_ms" IS NOT NULL AND NEW."slot" = -1 AND NEW."can_retry") EXECUTE FUNCTION close_parked_event();
