-- CreateEnum
CREATE TYPE "Miss" AS ENUM ('claims', 'seen', 'copy');

-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN     "beforeMarks" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Attempt" ADD COLUMN     "beforeClaims" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "keyShownAt" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "OwnIncident" ADD COLUMN     "claimKey" JSONB NOT NULL DEFAULT '{}';

-- AlterTable
ALTER TABLE "Writing" ADD COLUMN     "miss" "Miss";

-- CreateTable
CREATE TABLE "ReviewHold" (
    "writingId" UUID NOT NULL,
    "accountId" UUID NOT NULL,
    "endsAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "ReviewHold_pkey" PRIMARY KEY ("writingId")
);

-- CreateIndex
CREATE INDEX "ReviewHold_accountId_idx" ON "ReviewHold"("accountId");

-- AddForeignKey
ALTER TABLE "ReviewHold" ADD CONSTRAINT "ReviewHold_writingId_fkey" FOREIGN KEY ("writingId") REFERENCES "Writing"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ReviewHold" ADD CONSTRAINT "ReviewHold_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Existing work keeps the rules under which it began, so that nobody's standing or points fall.
UPDATE "Attempt" SET "beforeClaims" = true WHERE "incident" IS NOT NULL;
UPDATE "Assignment" SET "beforeMarks" = true WHERE "partial" AND "examMinutes" IS NULL AND "kata" = 'idempotent-payments';
