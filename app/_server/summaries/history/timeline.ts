/** The events of one attempt, in order. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { countWords } from '#content/prose/prose.ts';
import type { End } from '#contract/attempt/attempt.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';
import { examKindOf, type ExamKind } from '#contract/teaching/exam-kind.ts';
import type { ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { StepsPassed } from '#contract/verdict/steps.ts';
import { inTime } from '#domain/attempt/state.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { now } from '#domain/clock.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { attemptSummary, type AttemptSummary } from '#domain/work/attempt/detail.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { listWritings, type WritingRow } from '#domain/work/writing/versions.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { measureDrafts, type Measure } from './timeline-drafts.ts';

export type TimelineEvent = { at: Date } & (
  | { kind: 'started' }
  | {
      kind: 'draft';
      revision: number;
      language: Language | null;
      /** Compared with the previous draft in the same language, or else with the editor's initial text. */
      added: number;
      removed: number;
      /** Words in its prose; null if it has none. */
      words: number | null;
    }
  /** `number`: 1, 2, 3… within the attempt. */
  | { kind: 'submission'; number: number; inTime: boolean; submission: SubmissionRow }
  | { kind: 'writing'; writing: WritingRow }
  | { kind: 'hint'; hint: number }
  | { kind: 'granted'; minutes: number; by: string }
  /** An open attempt has this event too, in the future. */
  | { kind: 'deadline' }
  | { kind: 'ended'; end: Exclude<End, 'expired'> }
);

export type Timeline = AttemptSummary & {
  examKind?: ExamKind;
  /** Undefined if the kata has left the catalogue. */
  definition: Kata | undefined;
  /** The id of the account that owns the attempt. */
  owner: string;
  hintsOpened: number;
  submissions: number;
  /** The first pass, if any. `usedMs` counts from the attempt's start. `covers` is set if only a part passed. */
  passed: { usedMs: number; inTime: boolean; covers: string | null } | null;
  /** The last verdict. Null if there is none. */
  last: ShownOutcome | null;
  /** In practice without a pass: those of the last verdict that counted steps. */
  steps?: StepsPassed | null | undefined;
  /** Oldest first. */
  events: TimelineEvent[];
  /** The `before` that fetches earlier events; null if this page reaches back to the start. */
  earlier: Date | null;
};

/** Drafts per page. An hour leaves about 120 at most, but practice may go on for weeks. */
const pageDrafts = 200;
/** A page compares its drafts and counts their words, so it holds fewer if they are large. */
const pageBytes = 2 * 1024 * 1024;
const submissionsMax = 1000;

/**
 * An attempt's events, covering the last `drafts` drafts before `before`. Null if the attempt does not exist or this
 * actor may not see it now. `measure` counts the change from one source to the next.
 */
export async function selectOptionalTimeline(
  actor: Actor,
  id: string,
  { measure, before, drafts: most = pageDrafts }: { measure: Measure; before?: Date; drafts?: number },
): Promise<Timeline | null> {
  const visibility = await visibilityOfAttempt(asViewer(actor), id);
  if (visibility.kind !== 'shown') return null;
  const owner = visibility.work.accountId;
  const row = await database().attempt.findUniqueOrThrow({
    where: { id },
    include: {
      grants: { orderBy: { grantedAt: 'asc' }, include: { grantedBy: { select: { name: true } } } },
      hintUses: true,
    },
  });
  const limit = await countFittingDrafts(id, before, most);
  const [found, submissions, writings, definition] = await Promise.all([
    database().draft.findMany({
      where: { attemptId: id, ...(before && { savedAt: { lt: before } }) },
      orderBy: { revision: 'desc' },
      take: limit + 1,
      omit: { source: true },
    }),
    listSubmissions(asViewer(actor), { owner, attempt: id, limit: submissionsMax }),
    listWritings(asViewer(actor), { owner, attemptId: id }),
    selectKata(actor, row.kata),
  ]);
  const drafts = found.slice(0, limit).reverse();
  const changes = await measureDrafts(
    asViewer(actor),
    visibility.work,
    drafts.map((draft) => draft.revision),
    measure,
  );
  const earlier = found.length > limit ? drafts[0]!.savedAt : null;
  const summary = attemptSummary(row, now());
  const { startedAt, deadlineAt, state } = summary;
  const pass = submissions.findLast(({ outcome }) => outcome === 'passed');

  const events: TimelineEvent[] = [
    { kind: 'started', at: startedAt },
    ...row.hintUses.map(({ hint, openedAt }): TimelineEvent => ({ kind: 'hint', at: openedAt, hint })),
    ...row.grants.map(({ grantedAt: at, minutes, grantedBy }): TimelineEvent => ({
      kind: 'granted',
      at,
      minutes,
      by: nameOrErased(grantedBy),
    })),
    ...drafts.map(({ revision, language, savedAt, prose }): TimelineEvent => {
      const change = changes.get(revision) ?? { added: 0, removed: 0 };
      return {
        kind: 'draft',
        at: savedAt,
        revision,
        language: definition?.languages.find((known) => known === language) ?? null,
        ...change,
        words: wordsOf(prose),
      };
    }),
    ...submissions.toReversed().map((submission, index): TimelineEvent => {
      const at = submission.createdAt;
      // How the code arrived is for instructors only.
      const shown = owner === actor.id ? { ...submission, pastedPercent: null } : submission;
      return { kind: 'submission', at, number: index + 1, inTime: inTime(row, at), submission: shown };
    }),
    ...writings.map((writing): TimelineEvent => ({ kind: 'writing', at: writing.createdAt, writing })),
    ...(deadlineAt !== null && (row.endedAt === null || row.endedAt >= deadlineAt)
      ? [{ kind: 'deadline' as const, at: deadlineAt }]
      : []),
    ...(state.kind === 'ended' && state.end !== 'expired'
      ? [{ kind: 'ended' as const, at: state.endedAt, end: state.end }]
      : []),
  ];
  return {
    ...summary,
    examKind: examKindOf(row),
    definition,
    owner,
    hintsOpened: row.hintUses.length,
    submissions: submissions.length,
    passed: pass
      ? { usedMs: usedMs(row, pass.createdAt), inTime: inTime(row, pass.createdAt), covers: pass.summary }
      : null,
    last: submissions.find(({ shown }) => shown !== null)?.shown ?? null,
    steps: pass ? null : submissions.find(({ steps }) => steps)?.steps,
    events: inOrder(events).filter(
      ({ at }) => (before === undefined || at < before) && (earlier === null || at >= earlier),
    ),
    earlier,
  };
}

/** How many of the last `most` drafts before `before` fit into `pageBytes`. One draft always does. */
async function countFittingDrafts(attemptId: string, before: Date | undefined, most: number): Promise<number> {
  const rows = await database().$queryRaw<{ bytes: bigint }[]>`
    select sum(octet_length(source) + coalesce(octet_length(prose), 0)) over (order by revision desc) as bytes
    from "Draft" where "attemptId" = ${attemptId}::uuid and "savedAt" < coalesce(${before ?? null}::timestamptz, 'infinity')
    order by revision desc limit ${most}`;
  return Math.max(1, rows.filter(({ bytes }) => bytes <= pageBytes).length);
}

/** Within one millisecond, a cause comes before its effect. */
const ranks: Record<TimelineEvent['kind'], number> = {
  started: 0,
  hint: 1,
  granted: 2,
  draft: 3,
  deadline: 4,
  writing: 5,
  submission: 6,
  ended: 7,
};

/** Sorts a copy by time. Events of the same millisecond are ordered by `ranks`. */
export const inOrder = (events: readonly TimelineEvent[]): TimelineEvent[] =>
  [...events].sort((one, other) => one.at.getTime() - other.at.getTime() || ranks[one.kind] - ranks[other.kind]);

function wordsOf(bytes: Uint8Array | null): number | null {
  const prose = decodeProse(bytes);
  return (
    prose &&
    countWords(
      Object.values(prose)
        .flat()
        .filter((text) => text !== null)
        .join('\n\n'),
    )
  );
}
