-- installation only
-- The ciphertexts of sealed secrets, by the hash that a deployment's terms name.
CREATE TABLE "seal" (
    "deployment_id" TEXT NOT NULL,
    "hash" TEXT NOT NULL,
    "ciphertexts" JSONB NOT NULL,
    CONSTRAINT "seal_pkey" PRIMARY KEY ("deployment_id", "hash")
);
ALTER TABLE "seal" ADD CONSTRAINT "seal_deployment_id_fkey" FOREIGN KEY ("deployment_id")
  REFERENCES "deployment"("id") ON DELETE CASCADE ON UPDATE CASCADE;
