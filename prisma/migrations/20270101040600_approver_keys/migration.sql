-- installation only
CREATE TABLE "approver_key" (
    "key" TEXT NOT NULL,
    "link_id" TEXT NOT NULL,
    "signature" TEXT,
    "is_ledger" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "approver_key_pkey" PRIMARY KEY ("key")
);

CREATE UNIQUE INDEX "approver_key_link_id_key" ON "approver_key"("link_id");
