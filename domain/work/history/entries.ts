/**
 * A page of a learner's history: attempts and writings, newest first. Each page continues from a cursor, so new entries
 * cause neither repeats nor gaps.
 */
import { z } from 'zod';
import { isUuid } from '#domain/uuid.ts';
import { closingHidings, type Hiding } from '../access/hiding.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Viewer } from '../access/reader.ts';
import { listWritings, type WritingRow } from '../writing/versions.ts';
import { listAttempts, type AttemptCursor, type AttemptRow } from './attempts.ts';

export type WritingEntry = {
  kind: 'writing';
  at: Date;
  writing: WritingRow;
  /** The writer must assess it, because no instructor will review it. */
  toAssess: boolean;
};

/** An analysis has no entry of its own: its attempt carries the newest version. */
export type HistoryEntry =
  | { kind: 'attempt'; at: Date; attempt: AttemptRow; analysis: WritingEntry | null }
  | WritingEntry;

export type HistoryPage = {
  entries: HistoryEntry[];
  /** Where the next page begins; null on the last one. */
  next: string | null;
  /** Why some work is missing. */
  hidden: Hiding[];
};

/** Attempts per page. Writings are interleaved with them. */
const pageAttempts = 40;

/** Parses a link's cursor, `<ms since 1970>.<id>`, and rejects anything else. */
const cursorSchema = z
  .string()
  .regex(/^\d{1,15}\.[0-9a-f-]{36}$/)
  .transform((text): AttemptCursor => {
    const [ms, id] = text.split('.') as [string, string];
    return { startedAt: new Date(Number(ms)), id };
  })
  .refine(({ id }) => isUuid(id));

const cursorText = ({ startedAt, id }: AttemptCursor): string => `${startedAt.getTime()}.${id}`;

/** `after` is the previous page's `next`; any other value gives the first page. `attempts` limits the page's size. */
export async function listHistory(
  viewer: Viewer,
  { kata, after, attempts = pageAttempts }: { kata?: string; after?: string; attempts?: number },
): Promise<HistoryPage> {
  const before = cursorSchema.safeParse(after).data;
  const [found, writings, hidings] = await Promise.all([
    listAttempts(viewer, { kata, before, limit: attempts + 1 }),
    listWritings(viewer, { kata }),
    listHidings(viewer),
  ]);
  const shown = found.slice(0, attempts);
  const last = found.length > attempts ? shown.at(-1)! : null;
  const entries = [
    ...shown.map((attempt) => attemptEntry(attempt, writings)),
    ...writings
      .filter(({ kind, createdAt }) => kind !== 'analysis' && isWithin(createdAt, before, last))
      .map(writingEntry),
  ];
  return {
    entries: entries.sort((one, other) => other.at.getTime() - one.at.getTime()),
    next: last && cursorText(last),
    hidden: closingHidings(hidings).filter((hiding) => kata === undefined || hiding.kata === kata),
  };
}

/** `writings` are newest first. */
function attemptEntry(attempt: AttemptRow, writings: readonly WritingRow[]): HistoryEntry {
  const newest = writings.find(({ kind, attemptId }) => kind === 'analysis' && attemptId === attempt.id);
  const analysis = newest ? writingEntry(newest) : null;
  return { kind: 'attempt', at: attempt.startedAt, attempt, analysis };
}

function writingEntry(writing: WritingRow): WritingEntry {
  const toAssess = writing.state.kind === 'waiting' && !writing.hasReviewer;
  return { kind: 'writing', at: writing.createdAt, writing, toAssess };
}

/**
 * Each moment belongs to exactly one page: at or after its last attempt, and before the previous page's last attempt.
 */
const isWithin = (at: Date, before: AttemptCursor | undefined, last: AttemptCursor | null): boolean =>
  (before === undefined || at < before.startedAt) && (last === null || at >= last.startedAt);
