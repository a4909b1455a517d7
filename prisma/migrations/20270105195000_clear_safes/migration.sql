-- installation only
CREATE TABLE "clear_safes" (
    "deployment_id" TEXT NOT NULL,
    "chain" TEXT NOT NULL,
    "since_ms" BIGINT NOT NULL,
    "confirm_ms" BIGINT,

    CONSTRAINT "clear_safes_pkey" PRIMARY KEY ("deployment_id","chain")
);
