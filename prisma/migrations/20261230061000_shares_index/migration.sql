-- Finds the failures that may earn partial credit without reading the others (domain/grade/work-rows.ts).
CREATE INDEX "Submission_shares_idx" ON "Submission"("accountId", "kata", "language")
WHERE "judgedPart" IS NULL AND "progress" -> 'stages' ->> 0 = 'held';
