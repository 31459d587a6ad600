-- A verdict's steps may now have a sample. It is a trace, so the derived column and its hash leave it out. Only practice
-- shows steps, so no other verdict keeps it.
CREATE OR REPLACE FUNCTION derive_steps() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  checks JSONB := NEW."verdict" -> 'steps';
BEGIN
  NEW."steps" := NULL;
  IF jsonb_typeof(checks) = 'object' THEN
    IF EXISTS (SELECT FROM "Attempt" WHERE "id" = NEW."attemptId" AND "mode" = 'practice') THEN
      NEW."steps" := checks #- '{sample}' #- '{within,shortfall}';
      IF checks #> '{within,shortfall}' IS NOT NULL THEN
        NEW."steps" := jsonb_set(NEW."steps", '{shortfall}',
          jsonb_build_object('rule', checks #> '{within,shortfall,violation,invariant}'));
      END IF;
    ELSE
      NEW."verdict" := NEW."verdict" #- '{steps,sample}';
    END IF;
  END IF;
  NEW."stepsHash" := to_hex(hashtext(NEW."steps"::text));
  RETURN NEW;
END $$;
