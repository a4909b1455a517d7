-- Unlogged, so that no request waits for a disk. After a crash of the database, every host starts with a full burst.
CREATE UNLOGGED TABLE "host_limit" (
    "slot" INTEGER NOT NULL,
    "busy_until_us" DOUBLE PRECISION NOT NULL,
    "updated_us" DOUBLE PRECISION NOT NULL,
    "leases" JSONB NOT NULL,
    CONSTRAINT "host_limit_pkey" PRIMARY KEY ("slot")
);

-- Applies one host's rate limit (GCRA) for all processes: settles the caller's lease, reserves a send time for each waiting request, and
-- renews the lease. Leased tokens count against the burst until they are reported as spent, so their holder may spend them at any time.
-- Amounts are stored as time (tokens times p_every_us), which lets processes with different rates share a row.
CREATE FUNCTION reserve_host_turns(
  p_slot integer, p_holder text, p_every_us float8, p_burst float8, p_max_waits_us float8[],
  p_unspent float8, p_kept float8, p_spent_ago_us float8, p_wanted float8, p_lease_us float8, p_now_us float8
) RETURNS TABLE (waits_us float8[], leased float8, processes integer) LANGUAGE plpgsql AS $$
DECLARE
  stored host_limit;
  lease record;
  now_us float8;
  shift_us float8;
  busy_us float8;
  held_us float8 := 0;
  max_wait_us float8;
  wait_us float8;
  live jsonb := '{}';
BEGIN
  SELECT * INTO stored FROM host_limit WHERE slot = p_slot FOR UPDATE;
  IF NOT FOUND THEN
    INSERT INTO host_limit VALUES (p_slot, 0, 0, '{}') ON CONFLICT (slot) DO UPDATE SET slot = p_slot RETURNING * INTO stored;
  END IF;
  now_us := coalesce(p_now_us, extract(epoch FROM clock_timestamp()) * 1000000);
  -- If the clock was set back, the stored times move back with it.
  shift_us := least(0, now_us - stored.updated_us);
  busy_us := stored.busy_until_us + shift_us;
  waits_us := '{}';
  leased := 0;
  processes := 1;

  FOR lease IN
    SELECT key AS holder, (value->>0)::float8 AS amount_us, (value->>1)::float8 + shift_us AS until_us FROM jsonb_each(stored.leases)
  LOOP
    IF lease.holder = p_holder THEN
      leased := least(p_kept, floor(lease.amount_us / p_every_us));
      IF lease.amount_us > p_unspent * p_every_us THEN
        busy_us := greatest(busy_us, now_us - p_spent_ago_us) + lease.amount_us - p_unspent * p_every_us;
      END IF;
    ELSIF lease.until_us > now_us THEN
      held_us := held_us + lease.amount_us;
      processes := processes + 1;
      live := live || jsonb_build_object(lease.holder, ARRAY[lease.amount_us::bigint, lease.until_us::bigint]);
    ELSIF lease.amount_us > 0 THEN
      -- The holder of an expired lease may have spent all of it at the last moment.
      busy_us := greatest(busy_us, lease.until_us) + lease.amount_us;
    END IF;
  END LOOP;
  held_us := held_us + leased * p_every_us;

  FOREACH max_wait_us IN ARRAY p_max_waits_us LOOP
    wait_us := greatest(0, greatest(busy_us, now_us) - now_us + held_us - (p_burst - 1) * p_every_us);
    IF wait_us > 0 AND wait_us >= max_wait_us THEN
      wait_us := NULL;
    ELSE
      busy_us := greatest(busy_us, now_us + wait_us) + p_every_us;
    END IF;
    waits_us := array_append(waits_us, wait_us);
  END LOOP;

  -- Only tokens that are available now are leased. All leases together leave half of the burst, and at least one token, so that idle or
  -- dead holders never lower the rate.
  leased := leased + greatest(0, floor(least(
    p_wanted - leased,
    p_burst - (greatest(busy_us, now_us) - now_us + held_us) / p_every_us,
    least(p_burst / 2, p_burst - 1) - held_us / p_every_us
  )));
  UPDATE host_limit SET busy_until_us = busy_us, updated_us = now_us,
    leases = live || jsonb_build_object(p_holder, ARRAY[(leased * p_every_us)::bigint, (now_us + p_lease_us)::bigint])
  WHERE slot = p_slot;
  RETURN NEXT;
END $$;
