CREATE TABLE "custom_brick" (
    "id" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "updated_ms" BIGINT NOT NULL,
    "member_id" TEXT,

    CONSTRAINT "custom_brick_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "published_template" (
    "slug" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "summary" TEXT NOT NULL,
    "updated_ms" BIGINT NOT NULL,
    "member_id" TEXT,

    CONSTRAINT "published_template_pkey" PRIMARY KEY ("slug")
);

ALTER TABLE "custom_brick" ADD CONSTRAINT "custom_brick_member_id_fkey" FOREIGN KEY ("member_id") REFERENCES "member"("id") ON DELETE SET NULL ON UPDATE CASCADE;

ALTER TABLE "published_template" ADD CONSTRAINT "published_template_member_id_fkey" FOREIGN KEY ("member_id") REFERENCES "member"("id") ON DELETE SET NULL ON UPDATE CASCADE;
