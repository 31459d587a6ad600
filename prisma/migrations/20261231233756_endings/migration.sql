-- AlterTable
ALTER TABLE "Attempt" ADD COLUMN     "leewayMs" INTEGER;

-- AlterTable
ALTER TABLE "Submission" ADD COLUMN     "atEnd" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "fallbackAt" TIMESTAMPTZ(3),
ADD COLUMN     "isStarter" BOOLEAN NOT NULL DEFAULT false;

-- CreateTable
CREATE TABLE "SpareDraft" (
    "attemptId" UUID NOT NULL,
    "language" TEXT NOT NULL,
    "slot" INTEGER NOT NULL,
    "revision" INTEGER,
    "source" BYTEA NOT NULL,
    "savedAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "SpareDraft_pkey" PRIMARY KEY ("attemptId","language","slot")
);

-- AddForeignKey
ALTER TABLE "SpareDraft" ADD CONSTRAINT "SpareDraft_attemptId_fkey" FOREIGN KEY ("attemptId") REFERENCES "Attempt"("id") ON DELETE CASCADE ON UPDATE CASCADE;
