-- A folder kata's verdict says which stages earn their share, and a gradebook must unpack no verdict. A trigger counts
-- them, because a generated column would rewrite the table. No earlier verdict says so.
ALTER TABLE "Submission" ADD COLUMN "earnedStages" INTEGER;

CREATE OR REPLACE FUNCTION derive_earned_stages() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  stages JSONB := NEW."verdict" -> 'stages';
BEGIN
  NEW."earnedStages" := CASE WHEN stages @? '$[*].earns'
    THEN jsonb_array_length(jsonb_path_query_array(stages, '$[*] ? (@.earns == true)')) END;
  RETURN NEW;
END $$;

CREATE TRIGGER "Submission_earned_stages" BEFORE INSERT OR UPDATE OF "verdict" ON "Submission"
FOR EACH ROW EXECUTE FUNCTION derive_earned_stages();

-- A failure may now earn partial credit although its first stage is broken (domain/grade/work-rows.ts).
DROP INDEX "Submission_shares_idx";
CREATE INDEX "Submission_shares_idx" ON "Submission"("accountId", "kata", "language")
WHERE "judgedPart" IS NULL AND "progress" IS NOT NULL AND ("progress" -> 'stages' ->> 0 = 'held' OR "earnedStages" > 0);

-- Earlier regrades counted only the stages that held, so those submissions are judged once more.
ALTER TABLE "Regrade" ADD COLUMN "sharesCompared" BOOLEAN NOT NULL DEFAULT false;
