/** What a verdict means after the one before it: what the edit changed, and in practice where the lesson stands. */
import { addsNoCode, startsOver } from '#content/attempt/beyond-starter.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { baselineSchema, type Change, changesSince } from '#contract/verdict/change.ts';
import { type Lesson, lessonOf } from '#contract/verdict/lesson.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { stepsPassed } from '#contract/verdict/steps.ts';
import type { StageResult, StepChecks, Verdict } from '#contract/verdict/verdict.ts';
import type { Submission } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { readVerdictMaterial } from './rule-titles.ts';

type Row = Pick<Submission, 'id' | 'kata' | 'language'>;

export interface Headway {
  /** Whether the verdict has steps, and its attempt is practice. */
  isLesson: boolean;
  changes: Change[];
  lesson?: Lesson | undefined;
}

/** The verdict before, whose fields are all null if there is none. */
interface Earlier {
  isPractice: boolean;
  isLesson: boolean;
  /** Of an own kata: the version that serves the attempt. Its verdicts count that one's steps, whichever judged them. */
  servingVersion: number | null;
  /** The later submission's, and then the earlier one's. Only a lesson has them. */
  ownSource: Uint8Array | null;
  source: Uint8Array | null;
  id: string | null;
  kind: Verdict['kind'] | null;
  stages: StageResult[] | null;
  steps: StepChecks | null;
}

/** How many submissions that changed only comments or white space a lesson looks past. */
const rewordingsMax = 5;

export async function selectHeadway(row: Row, verdict: Verdict): Promise<Headway> {
  if (stagesOf(verdict).length === 0) return { isLesson: false, changes: [] };
  const hasSteps = stepsPassed(verdict) !== null;
  let earlier = await selectEarlier(row.id, hasSteps);
  for (let left = rewordingsMax; left > 0 && earlier?.id && isSameCode(earlier, row); left--)
    earlier = await selectEarlier(earlier.id, hasSteps);
  if (!earlier) return { isLesson: false, changes: [] };
  const { isLesson } = earlier;
  const { lesson, isRestart } = isLesson ? await lessonAfter(earlier, row, verdict) : {};
  if (isRestart) return { isLesson, lesson, changes: [] };
  const changes = changesSince(baselineSchema.safeParse(earlier).data, verdict);
  // The failure that a new step ends may never have been shown as a mistake.
  const gainsStep = lesson?.turn === 'gained' || (earlier.isPractice && earlier.steps && verdict.kind === 'passed');
  return { isLesson, lesson, changes: gainsStep ? changes.filter(({ kind }) => kind === 'gained') : changes };
}

function isSameCode({ ownSource, source }: Earlier, { language }: Row): boolean {
  return (
    ownSource !== null &&
    source !== null &&
    addsNoCode(decodeText(ownSource), decodeText(source), languageSchema.parse(language))
  );
}

/**
 * Finds the last verdict that ran the rules, in the same attempt and language. Other code is no edit of this. A lesson
 * skips equal code, so that submitting again does not make an unwritten step look tried.
 */
async function selectEarlier(id: string, hasSteps: boolean): Promise<Earlier | undefined> {
  const [earlier] = await database().$queryRaw<Earlier[]>`
    select "isPractice", "isLesson", "servingVersion", case when "isLesson" then own.source end as "ownSource",
      case when "isLesson" then previous.source end as source, previous.id,
      v.kind, v.suite, v.schedules, v.stages, v.steps #- '{within,shortfall}' as steps,
      case when not "isLesson" or v.steps #> '{within,shortfall}' is null
        then jsonb_path_query_first(v.violations, '$[*] ? (@.lead == true)') - 'counterexample' end as lead
    from "Submission" as own
    cross join lateral (
      select mode = 'practice' as "isPractice", ${hasSteps} and mode = 'practice' as "isLesson",
        (select max(number) from "KataVersion" where kata = a.kata and contract = a.contract) as "servingVersion"
      from "Attempt" a where id = own."attemptId") as attempt
    left join lateral (
      select id, source, verdict from "Submission"
      where "attemptId" = own."attemptId" and language = own.language and outcome in ('passed', 'failed', 'crashed')
        and ("createdAt", id) < (own."createdAt", own.id)
        and (not "isLesson" or source <> own.source and (outcome = 'passed' or progress is not null))
      order by "createdAt" desc, id desc
      limit 1) as previous on true
    left join lateral jsonb_to_record(previous.verdict)
      as v(kind text, suite text, schedules int, stages jsonb, steps jsonb, violations jsonb) on true
    where own.id = ${id}::uuid`;
  return earlier;
}

interface LessonAfter {
  lesson?: Lesson | undefined;
  /** The learner started over, so the steps that no longer pass are unwritten. */
  isRestart?: boolean;
}

/** Only for an `earlier` that `isLesson`. */
async function lessonAfter(earlier: Earlier, row: Row, verdict: Verdict): Promise<LessonAfter> {
  const material = await readVerdictMaterial(row.kata, earlier.servingVersion ?? verdict.version);
  if (!material) return {};
  const language = languageSchema.parse(row.language);
  const titles = material.textsIn(language).steps.map(({ title }) => title);
  const starter = material.texts.starters[language] ?? '';
  const source = decodeText(earlier.ownSource!);
  const passedBefore = earlier.kind === 'passed' ? titles.length : (stepsPassed(earlier)?.passed ?? 0);
  const isRestart =
    earlier.source !== null &&
    stepsPassed(verdict)!.passed < passedBefore &&
    startsOver(source, decodeText(earlier.source), starter, language);
  const isUntouched = addsNoCode(source, starter, language);
  return { isRestart, lesson: lessonOf(verdict, titles, { before: isRestart ? 0 : passedBefore, isUntouched }) };
}
