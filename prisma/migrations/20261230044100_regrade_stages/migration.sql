-- Earlier versions discarded a new failure with its stages, so `regrade` must judge those submissions once more.
ALTER TABLE "Regrade" ADD COLUMN "stagesCompared" BOOLEAN NOT NULL DEFAULT false;
