-- installation only
CREATE TABLE "owner_key" (
    "key" TEXT NOT NULL,
    "is_throwaway" BOOLEAN NOT NULL,
    CONSTRAINT "owner_key_pkey" PRIMARY KEY ("key")
);

CREATE TABLE "checklist_waiver" (
    "deployment_id" TEXT NOT NULL,
    "item" TEXT NOT NULL,
    "risks" JSONB NOT NULL,
    "reason" TEXT NOT NULL,
    "waived_by" TEXT,
    "created_ms" BIGINT NOT NULL,
    CONSTRAINT "checklist_waiver_pkey" PRIMARY KEY ("deployment_id", "item")
);
