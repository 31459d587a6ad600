/** The events of one attempt, in order. */
import { setImmediate } from 'node:timers/promises';
import type { Kata } from '#content/kata-definition/kata.ts';
import { countWords } from '#content/prose/prose.ts';
import type { End } from '#contract/attempt/attempt.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';
import { examKindOf, type ExamKind } from '#contract/teaching/exam-kind.ts';
import { decodeText } from '#contract/text/codec.ts';
import type { ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { StepsPassed } from '#contract/verdict/steps.ts';
import { inTime } from '#domain/attempt/state.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { now } from '#domain/clock.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import type { Attempt, Draft } from '#prisma/generated/client.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { attemptSummary, selectOpeningSources, type AttemptSummary } from '../attempt/detail.ts';
import { listSubmissions } from '../submission/list.ts';
import { listWritings, type WritingRow } from '../writing/versions.ts';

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

/** Counts the lines that changed from one source to the next. */
type Measure = (before: string, after: string) => { added: number; removed: number };

interface Paging {
  /** The kata, if the viewer knows of it. */
  definition: Kata | undefined;
  /** Without it, no draft shows a change. */
  measure?: Measure;
  before?: Date;
  drafts?: number;
}

/** An attempt's events, covering the last `drafts` drafts before `before`. */
export async function readTimeline(viewer: Viewer, row: Seen<Attempt>, paging: Paging): Promise<Timeline> {
  const { definition, measure, before } = paging;
  const { id: attemptId, accountId: owner } = row;
  const [drafts, submissions, writings, hintUses, grants] = await Promise.all([
    readPageOfDrafts(viewer, row, paging),
    listSubmissions(viewer, { owner, attempt: attemptId, limit: submissionsMax }),
    listWritings(viewer, { owner, attemptId }),
    viewer.database.hintUse.findMany({ where: { attemptId } }),
    viewer.database.grant.findMany({ where: { attemptId }, include: { grantedBy: { select: { name: true } } } }),
  ]);
  const changes = measure && (await measureDrafts(viewer, row, drafts, measure));
  const earlier = drafts[0]?.hasOlder ? drafts[0].savedAt : null;
  const summary = attemptSummary(row, now());
  const { startedAt, deadlineAt, state } = summary;
  const pass = submissions.findLast(({ outcome }) => outcome === 'passed');

  const events: TimelineEvent[] = [
    { kind: 'started', at: startedAt },
    ...hintUses.map(({ hint, openedAt }): TimelineEvent => ({ kind: 'hint', at: openedAt, hint })),
    ...grants.map(({ grantedAt: at, minutes, grantedBy }): TimelineEvent => ({
      kind: 'granted',
      at,
      minutes,
      by: nameOrErased(grantedBy),
    })),
    ...drafts.map(({ revision, language, savedAt, prose }, index): TimelineEvent => ({
      kind: 'draft',
      at: savedAt,
      revision,
      language: definition?.languages.find((known) => known === language) ?? null,
      ...(changes?.[index] ?? { added: 0, removed: 0 }),
      words: countProseWords(prose),
    })),
    ...submissions.toReversed().map((submission, index): TimelineEvent => {
      const at = submission.createdAt;
      // How the code arrived is for instructors only.
      const shown = owner === viewer.id ? { ...submission, pastedPercent: null } : submission;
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
    hintsOpened: hintUses.length,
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

type PagedDraft = Pick<Draft, 'revision' | 'language' | 'savedAt' | 'source' | 'prose'> & {
  hasOlder: boolean;
  /** For the page's first draft in each language: the source of the one before it. */
  sourceBefore: Uint8Array | null;
};

/** Oldest first. As many drafts as fit into `pageBytes`, and at least one. */
const readPageOfDrafts = (viewer: Viewer, { id }: Attempt, { before, drafts = pageDrafts }: Paging) =>
  viewer.select<PagedDraft[]>`
    select revision, language, "savedAt", source, prose, "hasOlder",
      case when revision = min(revision) over (partition by language) then (
        select source from "Draft"
        where "attemptId" = ${id}::uuid and language is not distinct from page.language and revision < page.revision
        order by revision desc limit 1) end as "sourceBefore"
    from (
      select *, row_number() over newest as place, lead(revision) over newest is not null as "hasOlder",
        sum(octet_length(source) + coalesce(octet_length(prose), 0)) over newest as bytes
      from "Draft" where "attemptId" = ${id}::uuid and "savedAt" < coalesce(${before ?? null}::timestamptz, 'infinity')
      window newest as (order by revision desc) order by revision desc limit ${drafts}) as page
    where bytes <= ${pageBytes} or place = 1 order by revision`;

/** Compares each draft with the previous one in its language, and the first with the editor's initial text. */
async function measureDrafts(viewer: Viewer, attempt: Seen<Attempt>, drafts: PagedDraft[], measure: Measure) {
  const last = drafts.length > 0 ? { ...(await selectOpeningSources(viewer, attempt)) } : {};
  const changes = [];
  for (const { language, source, sourceBefore } of drafts) {
    const text = decodeText(source);
    changes.push(measure(sourceBefore ? decodeText(sourceBefore) : (last[language ?? ''] ?? ''), text));
    last[language ?? ''] = text;
    // The largest drafts take tens of milliseconds each, so let other requests in between them.
    await setImmediate();
  }
  return changes;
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

function countProseWords(bytes: Uint8Array | null): number | null {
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
