-- AlterTable
ALTER TABLE "KataTask" ADD COLUMN     "pictures" JSONB NOT NULL DEFAULT '{}',
ADD COLUMN     "remarks" JSONB NOT NULL DEFAULT '{}';

-- AlterTable
ALTER TABLE "KataVersion" ADD COLUMN     "pictures" JSONB NOT NULL DEFAULT '{}';

-- CreateTable
CREATE TABLE "Picture" (
    "cohortId" UUID NOT NULL,
    "hash" TEXT NOT NULL,
    "type" TEXT NOT NULL,
    "bytes" BYTEA NOT NULL,

    CONSTRAINT "Picture_pkey" PRIMARY KEY ("cohortId","hash")
);

-- AddForeignKey
ALTER TABLE "Picture" ADD CONSTRAINT "Picture_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;
