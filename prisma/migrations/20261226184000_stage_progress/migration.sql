-- How far a submission got, derived from its verdict so that dashboards unpack no trace. Null if the verdict has no stages, or is a whole pass.
-- The JSON is joined as text, because a generated column may not call jsonb_build_object.
ALTER TABLE "Submission" ADD COLUMN "progress" JSONB GENERATED ALWAYS AS (
  CASE WHEN "verdict" @? '$ ? (exists(@.stages[*]) && (@.kind != "passed" || exists(@.part)))' THEN (
    '{"unfinished":' || coalesce("verdict" ->> 'unfinished', 'false')
    || ',"stages":' || jsonb_path_query_array("verdict", '$.stages[*].outcome')::text
    || CASE WHEN "verdict" @? '$ ? (exists(@.part) || @.stages[*].outcome == "not-started")'
      THEN ',"held":' || jsonb_path_query_array("verdict", '$.rules[*] ? (@.outcome == "held").id')::text ELSE '' END
    || '}')::jsonb END) STORED;
ALTER TABLE "Submission" ALTER COLUMN "progress" SET STORAGE MAIN;
