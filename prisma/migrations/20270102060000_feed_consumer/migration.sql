-- installation only
CREATE TABLE "feed_consumer" (
    "deployment_id" TEXT NOT NULL,
    "consumer" JSONB NOT NULL,
    CONSTRAINT "feed_consumer_pkey" PRIMARY KEY ("deployment_id")
);
