ALTER TABLE "JudgingShare" ADD COLUMN "submissionBegunAt" TIMESTAMPTZ(3);
