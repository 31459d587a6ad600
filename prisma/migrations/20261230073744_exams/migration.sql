-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN     "examFromMemory" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "examHints" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "examMinutes" INTEGER,
ADD COLUMN     "roomCode" TEXT;

-- AlterTable
ALTER TABLE "Attempt" ADD COLUMN     "examCohortId" UUID,
ADD COLUMN     "hintsOff" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "sessionId" UUID,
ADD COLUMN     "sitting" INTEGER,
ADD COLUMN     "standardDeadlineAt" TIMESTAMPTZ(3);

-- CreateTable
CREATE TABLE "ExamBrowser" (
    "attemptId" UUID NOT NULL,
    "sessionId" UUID NOT NULL,
    "arrivedAt" TIMESTAMPTZ(3) NOT NULL,
    "seenAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "ExamBrowser_pkey" PRIMARY KEY ("attemptId","sessionId")
);

-- CreateTable
CREATE TABLE "ExamWindow" (
    "id" UUID NOT NULL,
    "cohortId" UUID NOT NULL,
    "kata" TEXT NOT NULL,
    "section" TEXT,
    "accountId" UUID,
    "opens" TEXT NOT NULL,
    "closes" TEXT NOT NULL,
    "sitting" INTEGER NOT NULL DEFAULT 1,

    CONSTRAINT "ExamWindow_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "ExamWindow_cohortId_kata_section_key" ON "ExamWindow"("cohortId", "kata", "section");

-- CreateIndex
CREATE UNIQUE INDEX "ExamWindow_accountId_cohortId_kata_key" ON "ExamWindow"("accountId", "cohortId", "kata");

-- CreateIndex
CREATE UNIQUE INDEX "Attempt_examCohortId_accountId_kata_sitting_key" ON "Attempt"("examCohortId", "accountId", "kata", "sitting");

-- AddForeignKey
ALTER TABLE "Attempt" ADD CONSTRAINT "Attempt_examCohortId_fkey" FOREIGN KEY ("examCohortId") REFERENCES "Cohort"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ExamBrowser" ADD CONSTRAINT "ExamBrowser_attemptId_fkey" FOREIGN KEY ("attemptId") REFERENCES "Attempt"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ExamWindow" ADD CONSTRAINT "ExamWindow_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ExamWindow" ADD CONSTRAINT "ExamWindow_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Prisma's schema can say none of the following.
CREATE UNIQUE INDEX "Attempt_running_exam_key" ON "Attempt"("accountId") WHERE "sitting" IS NOT NULL AND "endedAt" IS NULL;

ALTER TABLE "Attempt" ADD CONSTRAINT "Attempt_sitting_check"
  CHECK ("sitting" IS NULL OR num_nulls("examCohortId", "sessionId", "deadlineAt") = 0);

ALTER TABLE "Assignment" ADD CONSTRAINT "Assignment_exam_check"
  CHECK ("examMinutes" IS NULL OR (num_nulls("opens", "due") = 0 AND NOT "locked"));

ALTER TABLE "ExamWindow" ADD CONSTRAINT "ExamWindow_for_check" CHECK (num_nulls("section", "accountId") = 1);
