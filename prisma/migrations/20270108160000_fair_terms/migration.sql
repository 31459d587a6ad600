-- AlterTable
ALTER TABLE "Adjustment" ADD COLUMN     "exempt" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN     "beforeReleases" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "latePercent" INTEGER,
ADD COLUMN     "releases" JSONB NOT NULL DEFAULT '{}',
ADD COLUMN     "timed" BOOLEAN NOT NULL DEFAULT true;

-- AlterTable
ALTER TABLE "ExamWindow" ADD COLUMN     "otherKata" TEXT;

-- AlterTable
ALTER TABLE "OwnIncident" ADD COLUMN     "keyId" UUID NOT NULL DEFAULT gen_random_uuid();

-- Existing assignments keep their rules until an instructor edits them, so that nobody's points or access change.
UPDATE "Assignment" SET "beforeReleases" = true;
