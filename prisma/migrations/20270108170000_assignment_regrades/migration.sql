CREATE TYPE "RegradeState" AS ENUM ('proposed', 'applied', 'replaced');
CREATE TYPE "RegradeEffect" AS ENUM ('same', 'raises', 'lowers');

CREATE TABLE "AssignmentRegrade" (
    "id" UUID NOT NULL,
    "cohortId" UUID NOT NULL,
    "assignment" TEXT NOT NULL,
    "kata" TEXT NOT NULL,
    "versions" JSONB NOT NULL DEFAULT '{}',
    "excluded" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "state" "RegradeState" NOT NULL DEFAULT 'proposed',
    "withLosses" BOOLEAN NOT NULL DEFAULT false,
    "appliedAt" TIMESTAMPTZ(3),

    CONSTRAINT "AssignmentRegrade_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "RegradeResult" (
    "regradeId" UUID NOT NULL,
    "submissionId" UUID NOT NULL,
    "cohortId" UUID NOT NULL,
    "assignment" TEXT NOT NULL,
    "accountId" UUID NOT NULL,
    "outcome" TEXT NOT NULL,
    "held" INTEGER NOT NULL DEFAULT 0,
    "version" INTEGER,
    "rule" TEXT,
    "ruleTitle" TEXT,
    "message" TEXT,
    "effect" "RegradeEffect",

    CONSTRAINT "RegradeResult_pkey" PRIMARY KEY ("regradeId", "submissionId")
);

ALTER TABLE "KataTask" ALTER COLUMN "kata" DROP NOT NULL, ADD COLUMN "regradeId" UUID;

CREATE INDEX "AssignmentRegrade_cohortId_idx" ON "AssignmentRegrade"("cohortId");
CREATE INDEX "RegradeResult_submissionId_idx" ON "RegradeResult"("submissionId");
CREATE INDEX "RegradeResult_accountId_idx" ON "RegradeResult"("accountId");
CREATE UNIQUE INDEX "KataTask_regradeId_key" ON "KataTask"("regradeId");

-- An assignment has at most one proposed regrade and one applied one, and a submission one result that counts in it.
CREATE UNIQUE INDEX "AssignmentRegrade_current_key" ON "AssignmentRegrade"("cohortId", "assignment", "state")
WHERE "state" <> 'replaced';
CREATE UNIQUE INDEX "RegradeResult_counted_key" ON "RegradeResult"("cohortId", "assignment", "submissionId")
WHERE "effect" IS NOT NULL;

-- Grades read only the results that differ from their verdicts (domain/work/access/enrolments.ts).
CREATE INDEX "RegradeResult_cohort_differs_idx" ON "RegradeResult"("cohortId") WHERE "effect" <> 'same';
CREATE INDEX "RegradeResult_account_differs_idx" ON "RegradeResult"("accountId") WHERE "effect" <> 'same';

ALTER TABLE "AssignmentRegrade" ADD CONSTRAINT "AssignmentRegrade_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "RegradeResult" ADD CONSTRAINT "RegradeResult_regradeId_fkey" FOREIGN KEY ("regradeId") REFERENCES "AssignmentRegrade"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "RegradeResult" ADD CONSTRAINT "RegradeResult_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Submission"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "KataTask" ADD CONSTRAINT "KataTask_regradeId_fkey" FOREIGN KEY ("regradeId") REFERENCES "AssignmentRegrade"("id") ON DELETE CASCADE ON UPDATE CASCADE;
