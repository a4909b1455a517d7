-- installation only
-- These sessions of the access token end, and their browsers sign in again: the one that all browsers of the first release shared, whose
-- cookie could be used to guess the token, and those that do not record their token.
UPDATE "pass" SET "ended_ms" = clock_ms()
  WHERE "kind" = 'session' AND "member_id" IS NULL AND "ended_ms" IS NULL
    AND ("token_id" IS NULL OR "name" = 'Browsers that signed in before there were accounts');
