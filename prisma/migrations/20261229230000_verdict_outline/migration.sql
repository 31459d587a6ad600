-- "progress" has its stages' outcomes by position, but a kata can gain stages. "outline" adds their ids, and the rule that
-- the verdict opens with (contract/verdict/lead.ts). "outlineHash" repeats it, because a generated column may not name another.
DROP INDEX "Submission_tries_idx";

ALTER TABLE "Submission" ADD COLUMN "outline" JSONB GENERATED ALWAYS AS ((
  '{"stages":' || jsonb_path_query_array("verdict", '$.stages[*].id')::text
  || ',"lead":' || coalesce(
    jsonb_path_query_first("verdict", '$.violations[*] ? (@.lead == true).invariant'),
    jsonb_path_query_first("verdict", '$.violations[*] ? (@.harm == true && @.bonus == false).invariant'),
    'null')::text
  || '}')::jsonb) STORED,
ADD COLUMN "outlineHash" TEXT GENERATED ALWAYS AS (to_hex(hashtext(
  jsonb_path_query_array("verdict", '$.stages[*].id')::text
  || coalesce(
    jsonb_path_query_first("verdict", '$.violations[*] ? (@.lead == true).invariant'),
    jsonb_path_query_first("verdict", '$.violations[*] ? (@.harm == true && @.bonus == false).invariant'),
    'null')::text))) STORED;
ALTER TABLE "Submission" ALTER COLUMN "outline" SET STORAGE MAIN,
ALTER COLUMN "outlineHash" SET STORAGE MAIN;

CREATE INDEX "Submission_tries_idx" ON "Submission"("accountId", "kata", "createdAt", "id", "outcome", "resultHash", "outlineHash");
