ALTER TABLE "ExamWindow" ADD COLUMN "extendsUsual" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN "extendsSection" TEXT[] DEFAULT ARRAY[]::TEXT[];
ALTER TABLE "Adjustment" ADD COLUMN "extendsUsual" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN "extendsSection" TEXT[] DEFAULT ARRAY[]::TEXT[];

-- Nobody noted what an other date replaced when it was saved, so each is compared with today's dates, by the rules of
-- content/course/other-dates.ts. That moves no date. Wall-clock times sort as text, and a null end never comes.
WITH homework AS (
  -- Under the earlier rules, which a row without a title keeps, only due times have an effect.
  SELECT w."id", w."cohortId", w."kata", w."section", w."accountId", w."due",
    CASE WHEN a."title" IS NOT NULL THEN w."closes" END AS "closes", a."due" AS "usualDue", a."closes" AS "usualCloses"
  FROM (
    SELECT "id", "cohortId", "kata", "section", "accountId", "due", "closes" FROM "ExamWindow"
    UNION ALL
    SELECT "id", "cohortId", "kata", NULL, "accountId", "due", NULL FROM "Adjustment" WHERE "due" IS NOT NULL
  ) w JOIN "Assignment" a ON (a."cohortId", a."id") = (w."cohortId", w."kata")
  -- An adjustment's due time applies again if its exam becomes homework.
  WHERE a."examMinutes" IS NULL OR w."closes" IS NULL
), entry AS (
  SELECT DISTINCT ON ("cohortId", "accountId") "cohortId", "accountId", "section" AS cell FROM "Invitation"
  WHERE "accountId" IS NOT NULL
  ORDER BY "cohortId", "accountId", "unlistedAt" DESC NULLS FIRST, "invitedAt" DESC, "id" DESC
), sections AS (
  -- A window for a learner's whole cell on the roster comes first, and then the latest of those that the cell lists.
  SELECT "cohortId", "kata", entry."accountId",
    coalesce(max("due") FILTER (WHERE "section" = cell), max("due")) AS "due",
    coalesce(max("closes") FILTER (WHERE "section" = cell), max("closes")) AS "closes"
  FROM homework JOIN entry USING ("cohortId")
  WHERE strpos(cell, "section") > 0
    AND replace(regexp_replace(cell, '(?<=[0-9])[/](?=[0-9])', E'\r', 'g'),
      regexp_replace("section", '(?<=[0-9])[/](?=[0-9])', E'\r', 'g'), E'\n')
    ~ replace(E'(?:^|SEPARATOR)\n(?:$|SEPARATOR)', 'SEPARATOR',
      '(?:, and | ?[,;|/，；、،] ?| (?:and|und|et|y|e|en|och|og|ja|i|и|ve|[&+]) )')
  GROUP BY 1, 2, 3
), compared AS (
  SELECT own."id",
    array_remove(ARRAY[
      CASE WHEN own."due" >= coalesce("usualDue", "usualCloses") THEN 'due' END,
      CASE WHEN own."closes" >= "usualCloses" THEN 'closes' END], NULL) AS "extendsUsual",
    array_remove(ARRAY[
      CASE WHEN own."accountId" IS NOT NULL AND own."due" >= inherited."due" THEN 'due' END,
      CASE WHEN own."accountId" IS NOT NULL AND own."closes" >= inherited."closes" AND own."closes" >= inherited."due"
        THEN 'closes' END], NULL) AS "extendsSection"
  FROM homework own LEFT JOIN sections USING ("cohortId", "kata", "accountId"),
  LATERAL (
    SELECT coalesce(sections."due", "usualDue", sections."closes", "usualCloses") AS "due",
      coalesce(sections."closes", "usualCloses") AS "closes"
  ) inherited
), windows AS (
  UPDATE "ExamWindow" w SET "extendsUsual" = c."extendsUsual", "extendsSection" = c."extendsSection"
  FROM compared c WHERE c."id" = w."id"
)
UPDATE "Adjustment" a SET "extendsUsual" = c."extendsUsual", "extendsSection" = c."extendsSection"
FROM compared c WHERE c."id" = a."id";
