-- AlterTable
ALTER TABLE "Cohort" ADD COLUMN     "personalIncidents" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "OwnIncident" ADD COLUMN     "accountId" UUID,
ADD COLUMN     "sameAs" TEXT,
ALTER COLUMN "cohortId" DROP NOT NULL;

-- CreateIndex
CREATE INDEX "OwnIncident_accountId_idx" ON "OwnIncident"("accountId");

-- AddForeignKey
ALTER TABLE "OwnIncident" ADD CONSTRAINT "OwnIncident_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- An incident belongs to either a cohort or a learner, and a learner's has a link.
ALTER TABLE "OwnIncident" ADD CONSTRAINT "OwnIncident_owner_check"
  CHECK (num_nonnulls("cohortId", "accountId") = 1 AND ("accountId" IS NULL OR "url" IS NOT NULL));
