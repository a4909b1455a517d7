-- Engines claim runs with take_runs. No released engine and no other function calls claim_runs.
DROP FUNCTION claim_runs(INT, BIGINT, TEXT[], TEXT[]);
