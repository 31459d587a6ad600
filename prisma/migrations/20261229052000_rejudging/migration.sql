-- AlterTable
ALTER TABLE "Submission" ADD COLUMN     "rejudgeAt" TIMESTAMPTZ(3),
ADD COLUMN     "rejudgings" INTEGER NOT NULL DEFAULT 0;

-- CreateIndex
CREATE INDEX "Submission_rejudgeAt_idx" ON "Submission"("rejudgeAt");

-- Without statistics, PostgreSQL takes the empty column for a full one, and ignores its index.
ANALYZE "Submission" ("rejudgeAt");
