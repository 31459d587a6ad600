-- CreateEnum
CREATE TYPE "ScoreState" AS ENUM ('waiting', 'refused', 'sent', 'overridden');

-- AlterTable
ALTER TABLE "Cohort" ADD COLUMN     "linkSecret" UUID NOT NULL DEFAULT gen_random_uuid();

-- AlterTable
ALTER TABLE "Identity" ADD COLUMN     "suspended" BOOLEAN NOT NULL DEFAULT false;

-- CreateTable
CREATE TABLE "Platform" (
    "id" UUID NOT NULL,
    "name" TEXT NOT NULL,
    "origins" TEXT[],
    "code" TEXT NOT NULL,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "clientId" TEXT,
    "issuer" TEXT NOT NULL DEFAULT '',
    "authorisationUrl" TEXT NOT NULL DEFAULT '',
    "tokenUrl" TEXT NOT NULL DEFAULT '',
    "keysUrl" TEXT NOT NULL DEFAULT '',
    "audience" TEXT NOT NULL DEFAULT '',
    "deployments" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "launchedAt" TIMESTAMPTZ(3),
    "tokenProblem" TEXT,
    "refusal" TEXT,
    "refusedAt" TIMESTAMPTZ(3),

    CONSTRAINT "Platform_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Launch" (
    "id" UUID NOT NULL,
    "nonce" TEXT NOT NULL,
    "platformId" UUID NOT NULL,
    "message" JSONB NOT NULL,
    "accountId" UUID,
    "frame" UUID,
    "chosen" JSONB,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "Launch_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "PlatformCourse" (
    "id" UUID NOT NULL,
    "platformId" UUID NOT NULL,
    "deployment" TEXT NOT NULL,
    "context" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "cohortId" UUID NOT NULL,
    "columnsUrl" TEXT,
    "listedAt" TIMESTAMPTZ(3),
    "dueAt" TIMESTAMPTZ(3),
    "gradedFrom" TEXT,
    "regradeAt" TIMESTAMPTZ(3),
    "problem" TEXT,

    CONSTRAINT "PlatformCourse_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "PlatformLearner" (
    "id" UUID NOT NULL,
    "courseId" UUID NOT NULL,
    "accountId" UUID NOT NULL,
    "subject" TEXT NOT NULL,

    CONSTRAINT "PlatformLearner_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "PlatformColumn" (
    "id" UUID NOT NULL,
    "courseId" UUID NOT NULL,
    "url" TEXT NOT NULL,
    "assignment" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "comparedAt" TIMESTAMPTZ(3),

    CONSTRAINT "PlatformColumn_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Score" (
    "columnId" UUID NOT NULL,
    "learnerId" UUID NOT NULL,
    "points" DOUBLE PRECISION,
    "outOf" INTEGER NOT NULL,
    "state" "ScoreState" NOT NULL DEFAULT 'waiting',
    "posted" BOOLEAN NOT NULL DEFAULT false,
    "tries" INTEGER NOT NULL DEFAULT 0,
    "dueAt" TIMESTAMPTZ(3) NOT NULL,
    "problem" TEXT,
    "shown" DOUBLE PRECISION,

    CONSTRAINT "Score_pkey" PRIMARY KEY ("columnId","learnerId")
);

-- CreateIndex
CREATE UNIQUE INDEX "Platform_code_key" ON "Platform"("code");

-- CreateIndex
CREATE UNIQUE INDEX "Platform_issuer_clientId_key" ON "Platform"("issuer", "clientId");

-- CreateIndex
CREATE UNIQUE INDEX "Launch_nonce_key" ON "Launch"("nonce");

-- CreateIndex
CREATE INDEX "PlatformCourse_cohortId_idx" ON "PlatformCourse"("cohortId");

-- CreateIndex
CREATE UNIQUE INDEX "PlatformCourse_platformId_deployment_context_key" ON "PlatformCourse"("platformId", "deployment", "context");

-- CreateIndex
CREATE INDEX "PlatformLearner_accountId_idx" ON "PlatformLearner"("accountId");

-- CreateIndex
CREATE UNIQUE INDEX "PlatformLearner_courseId_accountId_key" ON "PlatformLearner"("courseId", "accountId");

-- CreateIndex
CREATE UNIQUE INDEX "PlatformColumn_courseId_url_key" ON "PlatformColumn"("courseId", "url");

-- CreateIndex
CREATE INDEX "Score_learnerId_idx" ON "Score"("learnerId");

-- AddForeignKey
ALTER TABLE "Launch" ADD CONSTRAINT "Launch_platformId_fkey" FOREIGN KEY ("platformId") REFERENCES "Platform"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Launch" ADD CONSTRAINT "Launch_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PlatformCourse" ADD CONSTRAINT "PlatformCourse_platformId_fkey" FOREIGN KEY ("platformId") REFERENCES "Platform"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PlatformCourse" ADD CONSTRAINT "PlatformCourse_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PlatformLearner" ADD CONSTRAINT "PlatformLearner_courseId_fkey" FOREIGN KEY ("courseId") REFERENCES "PlatformCourse"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PlatformLearner" ADD CONSTRAINT "PlatformLearner_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PlatformColumn" ADD CONSTRAINT "PlatformColumn_courseId_fkey" FOREIGN KEY ("courseId") REFERENCES "PlatformCourse"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Score" ADD CONSTRAINT "Score_columnId_fkey" FOREIGN KEY ("columnId") REFERENCES "PlatformColumn"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Score" ADD CONSTRAINT "Score_learnerId_fkey" FOREIGN KEY ("learnerId") REFERENCES "PlatformLearner"("id") ON DELETE CASCADE ON UPDATE CASCADE;
