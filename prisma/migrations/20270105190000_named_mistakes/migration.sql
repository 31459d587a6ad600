-- A cohort's page counts the mistakes that verdicts name, and must unpack no verdict. No earlier verdict names one.
ALTER TABLE "Submission" ADD COLUMN "mistake" TEXT;
ALTER TABLE "Submission" ALTER COLUMN "mistake" SET STORAGE MAIN;

-- In practice, a verdict opens with the current step's shortfall, if it has one.
CREATE FUNCTION derive_mistake() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW."mistake" := jsonb_path_query_first(NEW."verdict", CASE WHEN NEW."steps" -> 'shortfall' IS NULL
    THEN '$.violations[*] ? (@.lead == true).cause ? (exists(@.mistake)).headline'::jsonpath
    ELSE '$.steps.within.shortfall.violation.cause ? (exists(@.mistake)).headline'::jsonpath END) #>> '{}';
  RETURN NEW;
END $$;

-- Triggers fire in the order of their names, and this one needs the steps.
CREATE TRIGGER "Submission_then_mistake" BEFORE INSERT OR UPDATE OF "verdict" ON "Submission"
FOR EACH ROW WHEN (NEW."verdict" IS NOT NULL OR NEW."mistake" IS NOT NULL) EXECUTE FUNCTION derive_mistake();

-- This index still answers alone for a learner's tries.
DROP INDEX "Submission_tries_idx";
CREATE INDEX "Submission_tries_idx" ON "Submission"("accountId", "kata", "createdAt", "id", "outcome", "resultHash", "outlineHash", "stepsHash", "gainedStep", "mistake");
