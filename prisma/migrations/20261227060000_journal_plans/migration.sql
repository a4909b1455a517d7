-- The workers’ journal no longer joins a batch with its tables. Such joins were planned again for every call, and scanned small tables in
-- full. Each function now has one plan of index lookups, and reads rows back only if some were already stored.

CREATE OR REPLACE FUNCTION workers.observe_all(asked JSONB) RETURNS JSONB LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET jit = off AS $$
DECLARE
  inserted INTEGER;
BEGIN
  INSERT INTO workers.observation (run, worker, hash, said, created_ms)
    SELECT one->>'run', one->>'worker', one->>'hash', one->>'said', (one->>'atMs')::bigint FROM jsonb_array_elements(asked) AS one
    ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS inserted = ROW_COUNT;
  RETURN (
    SELECT jsonb_agg(jsonb_build_object(
      -- Null if the stored observation is the given one. A row that has just been deleted counts as pruned.
      'standing', CASE WHEN inserted < jsonb_array_length(asked) THEN COALESCE((
        SELECT CASE WHEN stored.hash = one->>'hash' THEN 'null' ELSE jsonb_build_object('hash', stored.hash, 'said', stored.said) END
        FROM workers.observation stored WHERE stored.run = one->>'run' AND stored.worker = one->>'worker'
      ), '{"said": null}') END,
      'act', (SELECT max(nonce) FROM workers.act_seen s WHERE s.deployment = one->>'deployment' AND s.worker = one->>'worker' AND s.kind = 'act'),
      'terms', (SELECT max(nonce) FROM workers.act_seen s WHERE s.deployment = one->>'deployment' AND s.worker = one->>'worker' AND s.kind = 'terms')
    ) ORDER BY n)
    FROM jsonb_array_elements(asked) WITH ORDINALITY AS given(one, n)
  );
END $$;

CREATE OR REPLACE FUNCTION workers.sign_all(asked JSONB) RETURNS JSONB LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET jit = off AS $$
DECLARE
  inserted INTEGER;
  is_new BOOLEAN;
BEGIN
  INSERT INTO workers.worker_bind (run, worker, set_hash, created_ms)
    SELECT one->>'run', one->>'worker', one->>'setHash', (one->>'atMs')::bigint FROM jsonb_array_elements(asked) AS one
    ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS inserted = ROW_COUNT;
  -- Whether every request has just bound its worker to its own set.
  is_new := inserted = jsonb_array_length(asked);
  INSERT INTO workers.attestation (run, worker, slot, digest, signature, created_ms)
    SELECT one->>'run', one->>'worker', (s->>'slot')::int, s->>'digest', s->>'signature', (one->>'atMs')::bigint
    FROM jsonb_array_elements(asked) AS one CROSS JOIN jsonb_array_elements(one->'signed') AS s
    WHERE is_new OR one->>'setHash' = (SELECT set_hash FROM workers.worker_bind WHERE run = one->>'run' AND worker = one->>'worker')
    ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS inserted = ROW_COUNT;
  IF is_new AND inserted = jsonb_array_length(jsonb_path_query_array(asked, '$[*].signed[*]')) THEN
    RETURN (
      SELECT jsonb_agg(jsonb_build_object('bound', one->'setHash', 'standing', (
        SELECT COALESCE(jsonb_agg(s ORDER BY (s->>'slot')::int), '[]') FROM jsonb_array_elements(one->'signed') AS s)) ORDER BY n)
      FROM jsonb_array_elements(asked) WITH ORDINALITY AS given(one, n)
    );
  END IF;
  RETURN (
    SELECT jsonb_agg(jsonb_build_object(
      'bound', (SELECT set_hash FROM workers.worker_bind WHERE run = one->>'run' AND worker = one->>'worker'),
      'standing', (
        SELECT COALESCE(jsonb_agg(jsonb_build_object('slot', slot, 'digest', digest, 'signature', signature) ORDER BY slot), '[]')
        FROM workers.attestation WHERE run = one->>'run' AND worker = one->>'worker')
    ) ORDER BY n)
    FROM jsonb_array_elements(asked) WITH ORDINALITY AS given(one, n)
  );
END $$;
