-- installation only
CREATE TABLE "feed_message" (
    "deployment_id" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "sent_ms" BIGINT NOT NULL,
    "is_filtered" BOOLEAN NOT NULL,
    CONSTRAINT "feed_message_pkey" PRIMARY KEY ("deployment_id", "node")
);
