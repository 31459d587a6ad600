ALTER TABLE "Submission" ADD COLUMN "comparison" JSONB,
ADD COLUMN "gainedStep" BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE "Submission" ALTER COLUMN "comparison" SET STORAGE MAIN;

-- SQL cannot tell whether a learner started over, so each start compares the verdicts that this index lists.
CREATE INDEX "Submission_uncompared_idx" ON "Submission"("createdAt", "id")
WHERE "stepsHash" IS NOT NULL AND "comparison" IS NULL;

-- This index still answers alone for a learner's tries.
DROP INDEX "Submission_tries_idx";
CREATE INDEX "Submission_tries_idx" ON "Submission"("accountId", "kata", "createdAt", "id", "outcome", "resultHash", "outlineHash", "stepsHash", "gainedStep");
