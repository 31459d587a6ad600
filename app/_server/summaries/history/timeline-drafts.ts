/**
 * Measures how much each draft of an attempt changed. Reads a few sources at a time, because a long attempt may have
 * tens of megabytes of them.
 */
import { setImmediate } from 'node:timers/promises';
import { decodeText } from '#contract/text/codec.ts';
import type { Seen, Viewer } from '#domain/work/access/reader.ts';
import { selectOpeningSources } from '#domain/work/attempt/detail.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

/** In lines. */
export type Change = { added: number; removed: number };
export type Measure = (before: string, after: string) => Change;

const batch = 25;

/**
 * Returns changes by revision. `revisions` must be this attempt's, ascending. Each is compared with the previous one in
 * its language, and the first with the editor's initial text.
 */
export async function measureDrafts(
  viewer: Viewer,
  attempt: Seen<Attempt>,
  revisions: readonly number[],
  measure: Measure,
): Promise<Map<number, Change>> {
  const changes = new Map<number, Change>();
  const last = new Map<string | null, string>();
  const openings = revisions.length > 0 ? await selectOpeningSources(viewer, attempt) : {};
  for (let start = 0; start < revisions.length; start += batch) {
    const rows = await database().draft.findMany({
      where: { attemptId: attempt.id, revision: { in: revisions.slice(start, start + batch) } },
      orderBy: { revision: 'asc' },
      select: { revision: true, language: true, source: true },
    });
    for (const { revision, language, source } of rows) {
      const text = decodeText(source);
      const before =
        last.get(language) ?? (await sourceBefore(attempt.id, revision, language)) ?? openings[language ?? ''] ?? '';
      changes.set(revision, measure(before, text));
      last.set(language, text);
      // The largest drafts take tens of milliseconds each, so let other requests in between them.
      await setImmediate();
    }
  }
  return changes;
}

async function sourceBefore(attemptId: string, revision: number, language: string | null): Promise<string | null> {
  const row = await database().draft.findFirst({
    where: { attemptId, language, revision: { lt: revision } },
    orderBy: { revision: 'desc' },
    select: { source: true },
  });
  return row && decodeText(row.source);
}
