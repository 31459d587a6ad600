-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN     "isSet" BOOLEAN NOT NULL DEFAULT true,
ADD COLUMN     "locked" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "points" INTEGER NOT NULL DEFAULT 1;

-- AlterTable
ALTER TABLE "Cohort" ADD COLUMN     "incidents" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "languages" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "notice" TEXT,
ADD COLUMN     "noticeAt" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "Invitation" ADD COLUMN     "section" TEXT,
ADD COLUMN     "studentId" TEXT;

-- CreateTable
CREATE TABLE "Excuse" (
    "cohortId" UUID NOT NULL,
    "accountId" UUID NOT NULL,
    "kata" TEXT NOT NULL,
    "excusedAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "Excuse_pkey" PRIMARY KEY ("cohortId","accountId","kata")
);

-- CreateTable
CREATE TABLE "Conversation" (
    "id" UUID NOT NULL,
    "cohortId" UUID NOT NULL,
    "submissionId" UUID NOT NULL,
    "line" INTEGER,
    "execution" TEXT,
    "step" INTEGER,
    "waitingSince" TIMESTAMPTZ(3),
    "unreadSince" TIMESTAMPTZ(3),

    CONSTRAINT "Conversation_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Comment" (
    "id" UUID NOT NULL,
    "conversationId" UUID NOT NULL,
    "authorId" UUID NOT NULL,
    "text" TEXT NOT NULL,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "Comment_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "RuleNote" (
    "cohortId" UUID NOT NULL,
    "kata" TEXT NOT NULL,
    "rule" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "savedAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "RuleNote_pkey" PRIMARY KEY ("cohortId","kata","rule")
);

-- CreateTable
CREATE TABLE "SavedRemark" (
    "id" UUID NOT NULL,
    "accountId" UUID NOT NULL,
    "text" TEXT NOT NULL,
    "savedAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "SavedRemark_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "OwnIncident" (
    "id" UUID NOT NULL,
    "cohortId" UUID NOT NULL,
    "title" TEXT NOT NULL,
    "url" TEXT,
    "text" TEXT,
    "key" TEXT NOT NULL,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "withdrawnAt" TIMESTAMPTZ(3),

    CONSTRAINT "OwnIncident_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "Conversation_submissionId_idx" ON "Conversation"("submissionId");

-- CreateIndex
CREATE INDEX "Conversation_cohortId_waitingSince_idx" ON "Conversation"("cohortId", "waitingSince");

-- CreateIndex
CREATE INDEX "Comment_conversationId_createdAt_idx" ON "Comment"("conversationId", "createdAt");

-- CreateIndex
CREATE INDEX "Comment_authorId_idx" ON "Comment"("authorId");

-- CreateIndex
CREATE INDEX "SavedRemark_accountId_idx" ON "SavedRemark"("accountId");

-- CreateIndex
CREATE INDEX "OwnIncident_cohortId_idx" ON "OwnIncident"("cohortId");

-- AddForeignKey
ALTER TABLE "Excuse" ADD CONSTRAINT "Excuse_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Excuse" ADD CONSTRAINT "Excuse_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Conversation" ADD CONSTRAINT "Conversation_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Conversation" ADD CONSTRAINT "Conversation_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Submission"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Comment" ADD CONSTRAINT "Comment_conversationId_fkey" FOREIGN KEY ("conversationId") REFERENCES "Conversation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Comment" ADD CONSTRAINT "Comment_authorId_fkey" FOREIGN KEY ("authorId") REFERENCES "Account"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RuleNote" ADD CONSTRAINT "RuleNote_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SavedRemark" ADD CONSTRAINT "SavedRemark_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "OwnIncident" ADD CONSTRAINT "OwnIncident_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- A cohort's page reads every try of every learner. "resultHash" stands for all that it needs from one: the language,
-- and the columns "outcome", "brokenRules" and "progress", which a generated column may not name.
ALTER TABLE "Submission" ADD COLUMN "resultHash" TEXT GENERATED ALWAYS AS (to_hex(hashtextextended(
  "language" || ' ' || ("verdict" ->> 'kind')
  || jsonb_path_query_array("verdict", '$.violations[*] ? (@.bonus == false).invariant')::text
  || CASE WHEN "verdict" @? '$ ? (exists(@.stages[*]) && (@.kind != "passed" || exists(@.part)))' THEN
    coalesce("verdict" ->> 'unfinished', 'false')
    || jsonb_path_query_array("verdict", '$.stages[*].outcome')::text
    || CASE WHEN "verdict" @? '$ ? (exists(@.part) || @.stages[*].outcome == "not-started")'
      THEN jsonb_path_query_array("verdict", '$.rules[*] ? (@.outcome == "held").id')::text ELSE '' END
    ELSE '' END, 0))) STORED,
ADD COLUMN "judgedPart" TEXT GENERATED ALWAYS AS ("verdict" ->> 'part') STORED;
ALTER TABLE "Submission" ALTER COLUMN "resultHash" SET STORAGE MAIN,
ALTER COLUMN "judgedPart" SET STORAGE MAIN;

-- This index alone answers for a learner's tries, already in order.
DROP INDEX "Submission_accountId_kata_createdAt_idx";
CREATE INDEX "Submission_tries_idx" ON "Submission"("accountId", "kata", "createdAt", "id", "outcome", "resultHash");

-- Few submissions are passes. The schema cannot describe a partial index.
CREATE INDEX "Submission_passes_idx" ON "Submission"("attemptId") WHERE "outcome" = 'passed';
