-- AlterTable
ALTER TABLE "Cohort" ADD COLUMN     "keepsWaysIn" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Invitation" ADD COLUMN     "followsPlatform" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "isMatched" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Membership" ADD COLUMN     "admittedTo" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "offPlatform" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "PlatformCourse" ADD COLUMN     "endsAt" TIMESTAMPTZ(3),
ADD COLUMN     "failures" INTEGER NOT NULL DEFAULT 0,
ADD COLUMN     "membersAskedAt" TIMESTAMPTZ(3),
ADD COLUMN     "membersProblem" TEXT,
ADD COLUMN     "membersUrl" TEXT,
ADD COLUMN     "passedOver" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "retryAt" TIMESTAMPTZ(3),
ADD COLUMN     "sendsZeros" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "PlatformLearner" ADD COLUMN     "droppedAt" TIMESTAMPTZ(3),
ADD COLUMN     "invitationId" UUID,
ALTER COLUMN "accountId" DROP NOT NULL;

-- AlterTable
ALTER TABLE "Score" ADD COLUMN     "submitted" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "workedAt" TIMESTAMPTZ(3),
ALTER COLUMN "dueAt" DROP NOT NULL;

-- CreateTable
CREATE TABLE "StaffRequest" (
    "cohortId" UUID NOT NULL,
    "accountId" UUID NOT NULL,
    "declinedAt" TIMESTAMPTZ(3),

    CONSTRAINT "StaffRequest_pkey" PRIMARY KEY ("cohortId","accountId")
);

-- CreateIndex
CREATE INDEX "StaffRequest_accountId_idx" ON "StaffRequest"("accountId");

-- CreateIndex
CREATE INDEX "PlatformLearner_invitationId_idx" ON "PlatformLearner"("invitationId");

-- A click during "Unlink a person" could leave a row for the account that lost the subject.
DELETE FROM "PlatformLearner" stale USING "PlatformLearner" newer
WHERE (newer."courseId", newer.subject) = (stale."courseId", stale.subject) AND newer.id > stale.id;

-- CreateIndex
CREATE UNIQUE INDEX "PlatformLearner_courseId_subject_key" ON "PlatformLearner"("courseId", "subject");

-- AddForeignKey
ALTER TABLE "PlatformLearner" ADD CONSTRAINT "PlatformLearner_invitationId_fkey" FOREIGN KEY ("invitationId") REFERENCES "Invitation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "StaffRequest" ADD CONSTRAINT "StaffRequest_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "StaffRequest" ADD CONSTRAINT "StaffRequest_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE CASCADE ON UPDATE CASCADE;

UPDATE "Cohort" SET "keepsWaysIn" = true WHERE id IN (SELECT "cohortId" FROM "PlatformCourse");

-- Staff have already decided about a learner whom they removed.
UPDATE "Membership" SET "offPlatform" = true
WHERE "leftAt" IS NOT NULL
  AND ("cohortId", "accountId") IN (SELECT "cohortId", "aboutId" FROM "Change" WHERE kind = 'learner-dismissed');
