-- installation only
CREATE TABLE "proposal" (
    "id" TEXT NOT NULL,
    "deployment_id" TEXT NOT NULL,
    "owner_key" TEXT NOT NULL,
    "nonce" INTEGER NOT NULL,
    "signed" JSONB NOT NULL,
    "name" TEXT NOT NULL,
    "workflow_id" TEXT,
    "base_version" INTEGER NOT NULL,
    "content" TEXT NOT NULL,
    "approvers" JSONB NOT NULL,
    "approvals" JSONB NOT NULL DEFAULT '[]',
    "proposer" TEXT,
    "problem" JSONB,
    "rehearsal" TEXT,
    "created_ms" BIGINT NOT NULL,
    "expiry_ms" BIGINT NOT NULL,
    "withdrawn_ms" BIGINT,

    CONSTRAINT "proposal_pkey" PRIMARY KEY ("id")
);

CREATE INDEX "proposal_deployment_id_idx" ON "proposal"("deployment_id");
CREATE INDEX "proposal_owner_key_nonce_idx" ON "proposal"("owner_key", "nonce");

-- Skips the insert of an act whose nonce is reserved by the proposal of another act, or by a withdrawn one. Every caller treats that as a used nonce.
CREATE FUNCTION skip_reserved_nonce() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF (SELECT bool_and("signed"->'act' <> NEW."act" OR "withdrawn_ms" IS NOT NULL) FROM "proposal"
      WHERE "owner_key" = NEW."owner_key" AND "nonce" = NEW."nonce" AND "expiry_ms" > NEW."created_ms") THEN
    RETURN NULL;
  END IF;
  RETURN NEW;
END $$;

CREATE TRIGGER "owner_act_reserved_nonce" BEFORE INSERT ON "owner_act" FOR EACH ROW EXECUTE FUNCTION skip_reserved_nonce();
