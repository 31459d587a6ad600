ALTER TABLE "KataVersion" ADD COLUMN "solutionCosts" JSONB NOT NULL DEFAULT '{}';
