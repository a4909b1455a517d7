-- The graph that a version's bundle was compiled from. Apart from the version, which engines read whole.
CREATE TABLE "drawing" (
    "deployment_id" TEXT NOT NULL,
    "n" INTEGER NOT NULL,
    "text" TEXT NOT NULL,
    CONSTRAINT "drawing_pkey" PRIMARY KEY ("deployment_id", "n")
);
ALTER TABLE "drawing" ADD CONSTRAINT "drawing_deployment_id_n_fkey" FOREIGN KEY ("deployment_id", "n")
  REFERENCES "deployment_version"("deployment_id", "n") ON DELETE CASCADE ON UPDATE CASCADE;
