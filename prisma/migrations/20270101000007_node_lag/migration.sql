-- installation only
CREATE TABLE "node_lag" (
    "chain" TEXT NOT NULL,
    "tag" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "nodes" JSONB NOT NULL,
    "since_ms" BIGINT NOT NULL,

    CONSTRAINT "node_lag_pkey" PRIMARY KEY ("chain","tag")
);
