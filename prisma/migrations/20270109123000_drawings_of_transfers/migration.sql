-- A transfer stored its version without a graph. The version gets the newest earlier graph of the same bundle.
INSERT INTO "drawing" ("deployment_id", "n", "text")
SELECT DISTINCT ON (v."deployment_id", v."n") v."deployment_id", v."n", d."text"
FROM "deployment_version" v
JOIN "deployment_version" earlier ON earlier."deployment_id" = v."deployment_id" AND earlier."bundle_cid" = v."bundle_cid" AND earlier."n" < v."n"
JOIN "drawing" d ON d."deployment_id" = earlier."deployment_id" AND d."n" = earlier."n"
ORDER BY v."deployment_id", v."n", earlier."n" DESC
ON CONFLICT DO NOTHING;
