-- installation only
CREATE TABLE "enclave_claim" (
    "address" TEXT NOT NULL,
    "hash" TEXT NOT NULL,
    "claim" JSONB NOT NULL,
    "created_ms" BIGINT NOT NULL,
    "collateral" JSONB,
    "fetch_ms" BIGINT,
    "failures" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "enclave_claim_pkey" PRIMARY KEY ("address","hash")
);

CREATE INDEX "enclave_claim_fetch_ms_idx" ON "enclave_claim"("fetch_ms");
