/** The next revision of an attempt's draft, written while the attempt's row is locked: whoever saves at the same moment waits, and then sees it. */
import { findKata } from '../../../content/catalogue.ts';
import { readKataTexts } from '../../../content/kata-files/read-kata.ts';
import { arrivedInTime } from '../../../contract/attempt.ts';
import type { DraftSave } from '../../../contract/draft.ts';
import { languageSchema } from '../../../contract/languages.ts';
import { decodeText } from '../../../contract/text/codec.ts';
import type { Attempt, Draft, Prisma } from '../../../prisma/generated/client.ts';
import { tell } from '../../../records/queue.ts';
import { keptPerMinute, mergedUnsavedMs, replaces, type Surroundings } from './merging.ts';
import { endOf, modeOf } from '../../../records/attempt/mode.ts';
import { mayHaveArrivedAtOnce } from '../../../records/attempt/pasted-percent.ts';
import { admitDraft } from './quota.ts';
import type { SaveOutcome } from './save-outcome.ts';
import { takesWork } from '../../../records/attempt/state.ts';
import { decodeProse, sameBytes } from '../../../records/attempt/stored-prose.ts';
import { untouched } from '../../../records/attempt/untouched.ts';

type Transaction = Prisma.TransactionClient;

export interface Revision {
  tab: string;
  language: DraftSave['language'];
  source: Uint8Array<ArrayBuffer>;
  prose: Uint8Array<ArrayBuffer> | null;
  savedAt: Date;
  unsavedMs: number;
}

/** Writes `next` if `base` is the highest revision there is. `attempt` as it was read after its row was locked in `transaction`. */
export async function saveRevision(
  transaction: Transaction,
  attempt: Attempt,
  base: number,
  next: Revision,
): Promise<SaveOutcome> {
  if (attempt.endedAt !== null) {
    const { accountId, kata } = attempt;
    const newest = await transaction.attempt.findFirstOrThrow({
      where: { accountId, kata },
      orderBy: { number: 'desc' },
    });
    // Overtime: what ran out takes work for as long as nothing newer was begun.
    if (newest.id !== attempt.id || !takesWork(attempt)) return ended(attempt, newest);
  }
  const [last, before] = await transaction.draft.findMany({
    where: { attemptId: attempt.id },
    orderBy: { revision: 'desc' },
    take: 2,
  });
  // The same save again, because its answer was lost, or two that agree.
  if (last !== undefined && holdsSame(last, next)) return saved(attempt, last);
  // A base of which nothing is known here was not given out here: by what a backup has forgotten, say. There is nothing to lose then.
  if (last !== undefined && last.revision !== base) return diverged(attempt, last);

  const { accountId, deadlineAt } = attempt;
  const { savedAt } = next;
  const isLast = isLastMoment(deadlineAt, savedAt);
  const admission = await admitDraft(transaction, { accountId, bytes: sizeOf(next), savedAt, isLast });
  if (admission.kind === 'refused') return admission;
  const revision = (last?.revision ?? 0) + 1;
  const row = { ...next, attemptId: attempt.id, revision };
  const merged = last && (await mergeInto(transaction, attempt, last, before, next, admission.newestAlone));
  // Or else the whole text would travel back.
  const select = { revision: true };
  if (last && merged)
    await transaction.draft.update({
      where: { attemptId_revision: { attemptId: attempt.id, revision: last.revision } },
      data: { ...row, ...merged },
      select,
    });
  else await transaction.draft.create({ data: row, select });
  await tell(transaction, { kind: 'attempt', id: attempt.id });
  return saved(attempt, row);
}

const sizeOf = ({ source, prose }: Pick<Draft, 'source' | 'prose'>): number =>
  source.byteLength + (prose?.byteLength ?? 0);

/** From shortly before the deadline until its grace is over: an editor saves then, whoever is typing. */
const isLastMoment = (deadlineAt: Date | null, savedAt: Date): boolean =>
  deadlineAt !== null && savedAt.getTime() >= deadlineAt.getTime() - 5000 && arrivedInTime(deadlineAt, savedAt);

/** What changes in `next` where it takes the place of `last`; null where both are kept. */
async function mergeInto(
  transaction: Transaction,
  attempt: Attempt,
  last: Draft,
  before: Draft | undefined,
  next: Revision,
  newestAlone: boolean,
): Promise<Pick<Revision, 'unsavedMs'> | null> {
  const [times] = await transaction.$queryRaw<Pick<Surroundings, 'lastSubmissionAt' | 'fullSince'>[]>`
    select (select max("createdAt") from "Submission" where "attemptId" = ${attempt.id}::uuid) as "lastSubmissionAt",
      (select "savedAt" from "Draft" where "attemptId" = ${attempt.id}::uuid
        order by revision desc offset ${keptPerMinute - 1} limit 1) as "fullSince"`;
  const [older, newer] = [decodeText(last.source), decodeText(next.source)];
  const oldest = before ? decodeText(before.source) : await textAtStart(attempt, last.language);
  const saved = { ...next, bytes: sizeOf(next), atOnce: mayHaveArrivedAtOnce(older, { ...next, text: newer }) };
  const atOnce = mayHaveArrivedAtOnce(oldest, { ...last, text: older });
  const replaced = { ...last, bytes: sizeOf(last), atOnce, unsavedMs: last.unsavedMs ?? 0 };
  const surroundings = {
    since: before?.savedAt ?? attempt.startedAt,
    lastSubmissionAt: times!.lastSubmissionAt,
    deadlineAt: attempt.deadlineAt,
    fullSince: newestAlone ? next.savedAt : times!.fullSince,
  };
  return replaces(saved, replaced, surroundings) ? { unsavedMs: mergedUnsavedMs(saved, replaced) } : null;
}

/** What the first draft is compared with. */
async function textAtStart({ kata, mode }: Attempt, language: string | null): Promise<string> {
  // Records outlive the catalogue, so a kata may be gone from it.
  if (findKata(kata) === undefined) return '';
  const texts: Partial<Record<string, string>> = untouched(modeOf(mode), await readKataTexts(kata));
  return texts[language ?? ''] ?? '';
}

const holdsSame = (last: Draft, next: Revision): boolean =>
  last.language === next.language && sameBytes(last.source, next.source) && sameBytes(last.prose, next.prose);

const saved = ({ id }: Attempt, { revision, savedAt }: Pick<Draft, 'revision' | 'savedAt'>): SaveOutcome => ({
  kind: 'saved',
  attempt: id,
  revision,
  savedAt: savedAt.getTime(),
});

const diverged = ({ id }: Attempt, { revision, tab, language, source, prose, savedAt }: Draft): SaveOutcome => ({
  kind: 'diverged',
  attempt: id,
  theirs: {
    revision,
    tab,
    language: languageSchema.nullable().parse(language),
    source: decodeText(source),
    prose: decodeProse(prose),
    savedAt: savedAt.getTime(),
  },
});

/** `newest`: of the same learner and kata. */
const ended = (attempt: Pick<Attempt, 'id' | 'end' | 'endedAt'>, newest: Attempt): SaveOutcome => ({
  kind: 'ended',
  end: attempt.end && endOf(attempt.end),
  endedAt: attempt.endedAt?.getTime() ?? null,
  current: newest.id !== attempt.id && takesWork(newest) ? newest.id : null,
});
