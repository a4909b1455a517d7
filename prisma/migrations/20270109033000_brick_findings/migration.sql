-- installation only
-- A deployment that had the finding value_misread is now held, and has a finding and an alert for that.
-- The former alert is deleted, because its end would be reported as a recovery.
DELETE FROM "notice" WHERE "subject" = '(values) misread';

UPDATE "incident" SET "ended_ms" = GREATEST("started_ms", (extract(epoch FROM now()) * 1000)::bigint)
WHERE "subject" = '(values) misread' AND "ended_ms" IS NULL;

UPDATE "health_check" SET "problems" = jsonb_path_query_array("problems", '$[*] ? (@.check != "values")')
WHERE "problems" @> '[{"check": "values"}]';
