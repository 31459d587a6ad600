/** Reads one submission that a viewer may see. */
import type { Mode } from '#contract/attempt/attempt.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import type { SubmissionState } from '#contract/job/progress.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import { examKindOf, type ExamKind } from '#contract/teaching/exam-kind.ts';
import { decodeText } from '#contract/text/codec.ts';
import { shownOutcome, type ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import { verdictSchema, type Verdict } from '#contract/verdict/verdict.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { inTime } from '#domain/attempt/state.ts';
import { Prisma, type SubmittedBy } from '#prisma/generated/client.ts';
import { maySeeRules } from '../access/hiding.ts';
import { learnsIn, listMemberships } from '../access/own-courses.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import type { WorkOwner } from '../access/sharing.ts';
import { withoutRules, withShownSteps } from '../access/verdicts.ts';
import { visibilityOfSubmission, type Shown, type SubmissionHead } from '../access/visibility.ts';
import { advanceColumn, lessonHeadway, stepsColumn, type Gist } from './gist.ts';
import { shownState } from './state.ts';

export type SubmissionDetail = {
  id: string;
  /** The id of the account that owns the submission. */
  owner: string;
  /** Null for the viewer's own work. */
  learner: WorkOwner | null;
  kata: string;
  language: Language;
  source: string;
  createdAt: Date;
  /** Whether the learner or the deadline submitted it. */
  by: SubmittedBy;
  /** How much of it arrived at once; null if that was not recorded. */
  pastedPercent: number | null;
  /** Its attempt, and whether it arrived within that attempt's limit. */
  attempt: { id: string; mode: Mode; examKind?: ExamKind; number: number; usedMs: number; inTime: boolean };
  /** The attempt's limit, granted minutes included; null in practice. */
  limitMs: number | null;
  state: SubmissionState;
};

/** Null if the submission does not exist or the viewer may not see it now. `id` may be any string. */
export async function selectOptionalSubmission(viewer: Viewer, id: string): Promise<Seen<SubmissionDetail> | null> {
  const visibility = await visibilityOfSubmission(viewer, id);
  return visibility.kind === 'shown' ? readSubmission(viewer, visibility) : null;
}

export async function readSubmission(
  viewer: Viewer,
  { work, learner }: Shown<SubmissionHead>,
): Promise<Seen<SubmissionDetail>> {
  const { id, createdAt, attempt } = work;
  const row = await viewer.database.submission.findUniqueOrThrow({ where: { id } });
  const hasJoined = learner === null && (await listMemberships(viewer)).some(learnsIn);
  return {
    id,
    owner: row.accountId,
    learner,
    kata: row.kata,
    language: languageSchema.parse(row.language),
    source: decodeText(row.source),
    createdAt,
    by: row.by,
    pastedPercent: row.pastedPercent,
    attempt: {
      id: attempt.id,
      mode: modeOf(attempt.mode),
      examKind: examKindOf(attempt),
      number: attempt.number,
      usedMs: usedMs(attempt, createdAt),
      inTime: inTime(attempt, createdAt),
    },
    limitMs: attempt.deadlineAt && attempt.deadlineAt.getTime() - attempt.startedAt.getTime(),
    state: await shownState(viewer, { ...row, ...work, contract: attempt.contract, hasJoined }, learner),
  } satisfies SubmissionDetail as Seen<SubmissionDetail>;
}

/** The verdict is null while there is none, or if it cannot be read. */
export async function readSourceAndVerdict(
  viewer: Viewer,
  { id, attempt }: Seen<SubmissionHead>,
): Promise<{ language: Language; source: string; verdict: Verdict | null }> {
  const row = await viewer.database.submission.findUniqueOrThrow({
    where: { id },
    select: { language: true, source: true, verdict: true },
  });
  const stored = verdictSchema.safeParse(row.verdict).data ?? null;
  const seesRules =
    maySeeRules(await listHidings(viewer), { kata: attempt.kata, attemptId: attempt.id }).kind === 'allowed';
  const verdict = seesRules ? stored : stored && withoutRules(stored).verdict;
  const language = languageSchema.parse(row.language);
  return { language, source: decodeText(row.source), verdict: withShownSteps(verdict, attempt) };
}

/** Just enough for a page's title. */
export interface SubmissionName {
  kata: string;
  /** The version of an own kata that gave the verdict. */
  version?: number | null;
  language: Language;
  /** The attempt's number, and the submission's within it, from 1. */
  attempt: number;
  number: number;
  outcome: ShownOutcome | null;
  /** See `lessonHeadway`. */
  headway?: string;
  /** Set if only this part of the kata was judged. */
  part: string | null;
  /** The learner's name; null for the viewer's own work. */
  learner: string | null;
}

type NameRow = Omit<SubmissionName, 'attempt' | 'outcome' | 'learner'> & Omit<Gist, 'lead'>;

/** Null if the viewer may not see the submission now. */
export async function selectOptionalSubmissionName(viewer: Viewer, id: string): Promise<SubmissionName | null> {
  const visibility = await visibilityOfSubmission(viewer, id);
  if (visibility.kind !== 'shown') return null;
  const [row] = await viewer.database.$queryRaw<NameRow[]>`
    select kata, language, outcome, v.part, v.version, v.unfinished, v.stages, ${stepsColumn(Prisma.sql`s."attemptId"`)},
      ${advanceColumn},
      (select count(*)::int from "Submission" as other
        where other."attemptId" = s."attemptId" and (other."createdAt", other.id) <= (s."createdAt", s.id)) as number
    from "Submission" as s left join lateral jsonb_to_record(verdict)
      as v(part text, version int, unfinished boolean, stages jsonb, steps jsonb) on true
    where s.id = ${id}::uuid`;
  if (!row) return null;
  const { outcome: kind, unfinished, stages, steps, advance, ...place } = row;
  return {
    ...place,
    attempt: visibility.work.attempt.number,
    outcome: kind && shownOutcome({ kind, unfinished: unfinished ?? undefined, stages: stages ?? undefined }),
    headway: lessonHeadway({ kind, unfinished, stages, steps }, advance ?? 0) ?? undefined,
    learner: visibility.learner?.name ?? null,
  };
}
