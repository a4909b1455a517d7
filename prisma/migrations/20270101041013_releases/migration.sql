-- installation only
ALTER TABLE "deployment" ADD COLUMN "releases" JSONB;
