-- installation only
ALTER TABLE "operator" ADD COLUMN "revision" INTEGER NOT NULL DEFAULT 0;

CREATE TABLE "node_copy" (
    "deployment_id" TEXT NOT NULL,
    "address" TEXT NOT NULL,
    "content_key" TEXT NOT NULL,
    "revision" INTEGER NOT NULL,
    "problem" JSONB,
    "recheck_ms" BIGINT NOT NULL,
    "failures" INTEGER NOT NULL,

    CONSTRAINT "node_copy_pkey" PRIMARY KEY ("deployment_id","address")
);

ALTER TABLE "node_copy" ADD CONSTRAINT "node_copy_deployment_id_fkey" FOREIGN KEY ("deployment_id") REFERENCES "deployment"("id") ON DELETE CASCADE ON UPDATE CASCADE;

ALTER TABLE "node_copy" ADD CONSTRAINT "node_copy_address_fkey" FOREIGN KEY ("address") REFERENCES "operator"("address") ON DELETE CASCADE ON UPDATE CASCADE;
