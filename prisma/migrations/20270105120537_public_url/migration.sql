-- installation only
ALTER TABLE "instance" ADD COLUMN "public_url" TEXT;
