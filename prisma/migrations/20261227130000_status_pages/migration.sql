-- The deployments that have a public status page. Revoking deletes the row, so the next publication gets a new slug.
CREATE TABLE "status_page" (
    "deployment_id" TEXT NOT NULL,
    "slug" TEXT NOT NULL,
    "evidence_version" INTEGER,
    "created_ms" BIGINT NOT NULL,

    CONSTRAINT "status_page_pkey" PRIMARY KEY ("deployment_id")
);

CREATE UNIQUE INDEX "status_page_slug_key" ON "status_page" ("slug");
