-- That the operator paused or closed a deployment, and why. No process lets it run meanwhile, not even one of an earlier release.
ALTER TABLE "deployment" ADD COLUMN "operator_stop" JSONB,
  ADD CONSTRAINT "deployment_stopped_check" CHECK ("operator_stop" IS NULL OR "status" <> 'running');
