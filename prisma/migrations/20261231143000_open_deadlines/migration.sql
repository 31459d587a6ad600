-- Every worker reads this once a second. Practice stays open for months, so "Attempt_open_key" is far larger.
CREATE INDEX "Attempt_open_deadline_idx" ON "Attempt"("deadlineAt") WHERE "endedAt" IS NULL AND "deadlineAt" IS NOT NULL;
