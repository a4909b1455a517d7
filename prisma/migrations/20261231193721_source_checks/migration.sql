-- installation only
CREATE TABLE "source_check" (
    "deployment_id" TEXT NOT NULL,
    "checked_ms" BIGINT NOT NULL,
    "run_number" INTEGER NOT NULL,
    "streaks" JSONB NOT NULL,
    "lost" JSONB NOT NULL,

    CONSTRAINT "source_check_pkey" PRIMARY KEY ("deployment_id")
);
