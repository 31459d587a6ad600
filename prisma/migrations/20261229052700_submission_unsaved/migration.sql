ALTER TABLE "Submission" ADD COLUMN "unsavedMs" INTEGER;
