-- installation only
ALTER TABLE "deployment" ADD COLUMN "key_changes" JSONB;
ALTER TABLE "owner_act" ADD COLUMN "approvals" JSONB;
