-- CreateEnum
CREATE TYPE "KataTaskKind" AS ENUM ('check', 'regrade');

-- AlterTable
ALTER TABLE "Attempt" ADD COLUMN     "contract" INTEGER;

-- CreateTable
CREATE TABLE "OwnKata" (
    "slug" TEXT NOT NULL,
    "cohortId" UUID NOT NULL,
    "name" TEXT NOT NULL,
    "version" INTEGER,
    "listing" JSONB NOT NULL,
    "showsSolutions" BOOLEAN NOT NULL DEFAULT false,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "withdrawnAt" TIMESTAMPTZ(3),

    CONSTRAINT "OwnKata_pkey" PRIMARY KEY ("slug")
);

-- CreateTable
CREATE TABLE "KataVersion" (
    "kata" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "contract" INTEGER NOT NULL,
    "files" BYTEA NOT NULL,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "failure" JSONB,

    CONSTRAINT "KataVersion_pkey" PRIMARY KEY ("kata","number")
);

-- CreateTable
CREATE TABLE "KataTask" (
    "id" UUID NOT NULL,
    "kata" TEXT NOT NULL,
    "kind" "KataTaskKind" NOT NULL,
    "state" "JudgingState" NOT NULL DEFAULT 'queued',
    "files" BYTEA,
    "stepsDone" INTEGER NOT NULL DEFAULT 0,
    "steps" INTEGER NOT NULL DEFAULT 0,
    "lines" JSONB NOT NULL DEFAULT '[]',
    "outcome" TEXT,
    "tries" INTEGER NOT NULL DEFAULT 0,
    "heldUntil" TIMESTAMPTZ(3),
    "createdAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "KataTask_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "OwnKata_cohortId_name_key" ON "OwnKata"("cohortId", "name");

-- CreateIndex
CREATE UNIQUE INDEX "KataTask_kata_kind_key" ON "KataTask"("kata", "kind");

-- AddForeignKey
ALTER TABLE "OwnKata" ADD CONSTRAINT "OwnKata_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "KataVersion" ADD CONSTRAINT "KataVersion_kata_fkey" FOREIGN KEY ("kata") REFERENCES "OwnKata"("slug") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "KataTask" ADD CONSTRAINT "KataTask_kata_fkey" FOREIGN KEY ("kata") REFERENCES "OwnKata"("slug") ON DELETE CASCADE ON UPDATE CASCADE;

-- AlterEnum
ALTER TYPE "TokenScope" ADD VALUE 'push';
