-- Existing cohorts keep solutions and levels closed, as they always were.
ALTER TABLE "Cohort" ADD COLUMN     "closedUntilPass" BOOLEAN NOT NULL DEFAULT true;
