ALTER TABLE "Assignment" ADD COLUMN "partial" BOOLEAN NOT NULL DEFAULT false;

ALTER TABLE "Membership" ADD COLUMN "gradesStaySince" TIMESTAMPTZ(3),
ADD COLUMN "gradesDeclinedAt" TIMESTAMPTZ(3),
ADD COLUMN "finalGrades" JSONB;

CREATE TABLE "Adjustment" (
    "id" UUID NOT NULL,
    "cohortId" UUID NOT NULL,
    "accountId" UUID NOT NULL,
    "kata" TEXT NOT NULL,
    "points" DOUBLE PRECISION,
    "due" TEXT,
    "reason" TEXT NOT NULL,
    "fraction" DOUBLE PRECISION NOT NULL,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "Adjustment_pkey" PRIMARY KEY ("id")
);
CREATE INDEX "Adjustment_cohortId_idx" ON "Adjustment"("cohortId");
CREATE INDEX "Adjustment_accountId_idx" ON "Adjustment"("accountId");
ALTER TABLE "Adjustment" ADD CONSTRAINT "Adjustment_cohortId_fkey" FOREIGN KEY ("cohortId") REFERENCES "Cohort"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "Adjustment" ADD CONSTRAINT "Adjustment_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- In a course without points, a date asked for less. Nobody there may become late or incomplete.
ALTER TABLE "Cohort" ADD COLUMN "datesOnly" BOOLEAN NOT NULL DEFAULT false;
UPDATE "Cohort" SET "datesOnly" = true WHERE id IN (
  SELECT "cohortId" FROM "Assignment" WHERE "isSet" GROUP BY 1
  HAVING bool_and(points = 1) AND bool_or(coalesce(opens, due) IS NOT NULL));

-- A stored review gets its cohorts, unless that could lower a grade: a return cost nothing if its text was an argument,
-- or was accepted in the end. The log knows the cohort of a reviewer who has since been erased.
ALTER TABLE "Review" ADD COLUMN "cohortIds" UUID[] DEFAULT ARRAY[]::UUID[];
WITH spoke_for AS (
  SELECT r.id, instructor."cohortId" FROM "Review" r
  JOIN "Writing" w ON w.id = r."writingId"
  JOIN "Membership" instructor ON instructor."accountId" = r."reviewerId" AND instructor.role = 'instructor'
  JOIN "Membership" writer ON writer."accountId" = w."accountId" AND writer."cohortId" = instructor."cohortId"
  UNION
  SELECT r.id, c."cohortId" FROM "Review" r
  JOIN "Change" c ON c.kind = 'text-reviewed' AND c.detail ->> 'writing' = r."writingId"::text
    AND c.detail ->> 'outcome' = r.outcome::text AND c."byId" IS NOT DISTINCT FROM r."reviewerId"
  WHERE c."cohortId" IS NOT NULL
), latest AS (
  SELECT DISTINCT ON ("writingId") "writingId", outcome FROM "Review" ORDER BY "writingId", "createdAt" DESC, id DESC
)
UPDATE "Review" r SET "cohortIds" = found.ids
FROM (SELECT id, array_agg("cohortId") AS ids FROM spoke_for GROUP BY id) AS found, "Writing" w, latest
WHERE found.id = r.id AND w.id = r."writingId" AND latest."writingId" = w.id
  AND NOT r."selfAssessed" AND w.kind <> 'argument' AND (r.outcome = 'accepted' OR latest.outcome = 'returned');
