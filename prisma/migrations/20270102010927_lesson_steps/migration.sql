-- A cohort's page reads the steps of every try in practice, and must unpack no verdict. A trigger derives them, because
-- a generated column would rewrite the table and cannot see the attempt's mode. No earlier verdict has steps.
ALTER TABLE "Submission" ADD COLUMN "steps" JSONB,
ADD COLUMN "stepsHash" TEXT;
ALTER TABLE "Submission" ALTER COLUMN "steps" SET STORAGE MAIN,
ALTER COLUMN "stepsHash" SET STORAGE MAIN;

CREATE OR REPLACE FUNCTION derive_steps() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  checks JSONB := NEW."verdict" -> 'steps';
BEGIN
  NEW."steps" := NULL;
  IF jsonb_typeof(checks) = 'object'
    AND EXISTS (SELECT FROM "Attempt" WHERE "id" = NEW."attemptId" AND "mode" = 'practice') THEN
    NEW."steps" := checks #- '{within,shortfall}';
    IF checks #> '{within,shortfall}' IS NOT NULL THEN
      NEW."steps" := jsonb_set(NEW."steps", '{shortfall}',
        jsonb_build_object('rule', checks #> '{within,shortfall,violation,invariant}'));
    END IF;
  END IF;
  NEW."stepsHash" := to_hex(hashtext(NEW."steps"::text));
  RETURN NEW;
END $$;

-- A restored row brings its own steps, and may arrive before its attempt.
CREATE TRIGGER "Submission_steps_on_insert" BEFORE INSERT ON "Submission"
FOR EACH ROW WHEN (NEW."verdict" IS NOT NULL AND NEW."steps" IS NULL) EXECUTE FUNCTION derive_steps();
CREATE TRIGGER "Submission_steps_on_update" BEFORE UPDATE OF "verdict" ON "Submission"
FOR EACH ROW EXECUTE FUNCTION derive_steps();

-- This index still answers alone for a learner's tries.
DROP INDEX "Submission_tries_idx";
CREATE INDEX "Submission_tries_idx" ON "Submission"("accountId", "kata", "createdAt", "id", "outcome", "resultHash", "outlineHash", "stepsHash");
