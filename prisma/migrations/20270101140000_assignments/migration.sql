-- A kata's first assignment has the kata's slug as its id, so the rows that name a kata already name their assignment.
ALTER TABLE "Assignment" DROP CONSTRAINT "Assignment_pkey",
ADD COLUMN "number" INTEGER NOT NULL DEFAULT 1,
ADD COLUMN "id" TEXT NOT NULL GENERATED ALWAYS AS (CASE WHEN "number" = 1 THEN "kata" ELSE "kata" || '--' || "number"::text END) STORED,
ADD COLUMN "title" TEXT,
ADD COLUMN "languages" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN "closes" TEXT,
ADD COLUMN "examNamed" BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE "Assignment" ADD CONSTRAINT "Assignment_pkey" PRIMARY KEY ("cohortId", "id");

ALTER TABLE "Attempt" ADD COLUMN "assignment" TEXT;
UPDATE "Attempt" SET "assignment" = "kata" WHERE "examCohortId" IS NOT NULL;
ALTER TABLE "Attempt" ADD CONSTRAINT "Attempt_assignment_check" CHECK (("assignment" IS NULL) = ("examCohortId" IS NULL));
DROP INDEX "Attempt_examCohortId_accountId_kata_sitting_key";
CREATE UNIQUE INDEX "Attempt_examCohortId_accountId_assignment_sitting_key" ON "Attempt"("examCohortId", "accountId", "assignment", "sitting");

ALTER TABLE "ExamWindow" ALTER COLUMN "opens" DROP NOT NULL,
ALTER COLUMN "closes" DROP NOT NULL,
ADD COLUMN "due" TEXT;

-- Today's worth, so that no adjusted points change. A required kata without a row is worth 1.
ALTER TABLE "Adjustment" ADD COLUMN "outOf" INTEGER;
UPDATE "Adjustment" given SET "outOf" = coalesce(
  (SELECT "points" FROM "Assignment" WHERE "cohortId" = given."cohortId" AND "kata" = given."kata"), 1)
WHERE "points" IS NOT NULL;

ALTER TABLE "Membership" ADD COLUMN "assistant" BOOLEAN NOT NULL DEFAULT false;
