ALTER TABLE "OwnKata" ADD COLUMN "hasReleasedNumbers" BOOLEAN NOT NULL DEFAULT false;

-- SQL cannot parse Markdown, so this only marks the katas. The start then moves their learners' hints and steps.
UPDATE "OwnKata" SET "hasReleasedNumbers" = true WHERE "slug" IN (SELECT "kata" FROM "Attempt");
