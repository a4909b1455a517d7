CREATE TABLE "member" (
    "id" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "role" TEXT NOT NULL,
    "wallet" TEXT,
    "address" TEXT,
    "created_ms" BIGINT NOT NULL,
    CONSTRAINT "member_pkey" PRIMARY KEY ("id")
);
CREATE UNIQUE INDEX "member_wallet_key" ON "member"("wallet");

CREATE TABLE "pass" (
    "id" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "hash" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "member_id" TEXT,
    "maker_id" TEXT,
    "role" TEXT,
    "subject" TEXT,
    "created_ms" BIGINT NOT NULL,
    "used_ms" BIGINT,
    "expires_ms" BIGINT,
    "ended_ms" BIGINT,
    CONSTRAINT "pass_pkey" PRIMARY KEY ("id"),
    CONSTRAINT "pass_member_id_fkey" FOREIGN KEY ("member_id") REFERENCES "member"("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "pass_maker_id_fkey" FOREIGN KEY ("maker_id") REFERENCES "member"("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE UNIQUE INDEX "pass_hash_key" ON "pass"("hash");
CREATE INDEX "pass_member_id_idx" ON "pass"("member_id");
CREATE INDEX "pass_subject_idx" ON "pass"("subject");
CREATE INDEX "pass_expires_ms_idx" ON "pass"("expires_ms");

CREATE TABLE "workflow_role" (
    "workflow_id" TEXT NOT NULL,
    "member_id" TEXT NOT NULL,
    "role" TEXT NOT NULL,
    CONSTRAINT "workflow_role_pkey" PRIMARY KEY ("workflow_id", "member_id"),
    CONSTRAINT "workflow_role_workflow_id_fkey" FOREIGN KEY ("workflow_id") REFERENCES "workflow"("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "workflow_role_member_id_fkey" FOREIGN KEY ("member_id") REFERENCES "member"("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE INDEX "workflow_role_member_id_idx" ON "workflow_role"("member_id");

CREATE TABLE "audit_entry" (
    "id" TEXT NOT NULL,
    "at_ms" BIGINT NOT NULL,
    "member_id" TEXT,
    "who" TEXT NOT NULL,
    "via" TEXT NOT NULL,
    "action" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "subject" TEXT,
    "name" TEXT NOT NULL,
    "detail" TEXT NOT NULL,
    "refusal" TEXT,
    "times" INTEGER NOT NULL DEFAULT 1,
    CONSTRAINT "audit_entry_pkey" PRIMARY KEY ("id")
);
CREATE INDEX "audit_entry_at_ms_id_idx" ON "audit_entry"("at_ms", "id");
CREATE INDEX "audit_entry_member_id_at_ms_idx" ON "audit_entry"("member_id", "at_ms");
CREATE INDEX "audit_entry_subject_at_ms_idx" ON "audit_entry"("subject", "at_ms");

ALTER TABLE "workflow" ADD COLUMN "others" TEXT NOT NULL DEFAULT 'editor', ADD COLUMN "kept_until_ms" BIGINT;
CREATE INDEX "workflow_others_idx" ON "workflow"("others");
CREATE INDEX "workflow_kept_until_ms_idx" ON "workflow"("kept_until_ms");
