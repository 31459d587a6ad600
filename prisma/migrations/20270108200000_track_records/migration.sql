ALTER TABLE "CompletionRecord" ADD COLUMN "track" TEXT;

-- A learner has at most one valid record of each track. Nulls are distinct, so this spares records of completion.
CREATE UNIQUE INDEX "CompletionRecord_track_key" ON "CompletionRecord"("accountId", "track") WHERE "withdrawnAt" IS NULL;
