-- installation only
-- Deployments on simulated workers now get an open item after a restore. A restore is past, and gets none, if the installation has run
-- anything since, or if it is confirmed and over a day old. The ten minutes allow for a database whose clock is ahead.
UPDATE "deployment" d SET "recalled_ms" = GREATEST(d."recalled_ms", d."created_ms",
    (SELECT max((SELECT "created_ms" FROM "run" WHERE "deployment_id" = other."id" ORDER BY "number" DESC LIMIT 1)) FROM "deployment" other),
    (SELECT clock_ms() - 600000 FROM "instance"
      WHERE "restore" IS NULL OR "restore"->>'state' = 'confirmed' AND ("restore"->>'restoredMs')::bigint < clock_ms() - 86400000 LIMIT 1))
  FROM "deployment_version" v
  WHERE v."deployment_id" = d."id" AND v."n" = d."version" AND v."signed_act" #> '{act,terms,committee,operators}' IS NULL;
