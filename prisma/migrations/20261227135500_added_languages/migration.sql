-- AlterTable
ALTER TABLE "Worker" ADD COLUMN     "languages" TEXT[] DEFAULT ARRAY[]::TEXT[];

-- CreateTable
CREATE TABLE "AddedLanguage" (
    "language" TEXT NOT NULL,
    "seenAt" TIMESTAMPTZ(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "AddedLanguage_pkey" PRIMARY KEY ("language")
);
