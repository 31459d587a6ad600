/** The initial content of an editor that has no local copy. */
import type { Kata } from '../../../content/kata.ts';
import type { KataTexts } from '../../../content/kata-files/read-kata.ts';
import type { Mode } from '../../../contract/attempt.ts';
import type { Language } from '../../../contract/languages.ts';
import type { Work } from '../../../contract/newest-draft.ts';
import { decodeText } from '../../../contract/text/codec.ts';
import type { Attempt } from '../../../prisma/generated/client.ts';
import { database } from '../database.ts';
import { decodeProse } from '../../../records/attempt/stored-prose.ts';
import { untouched } from '../../../records/attempt/untouched.ts';

/**
 * The newest draft or submission in each language, and the newest prose. Looks at this attempt and, in practice, at
 * earlier ones too; falls back on the starting text. A null `attempt` means practice that has not begun.
 */
export async function selectWork(
  accountId: string,
  kata: Kata,
  texts: KataTexts,
  attempt: (Pick<Attempt, 'id' | 'number'> & { mode: Mode }) | null,
): Promise<Work> {
  const mode = attempt?.mode ?? 'practice';
  // Practice continues from all earlier attempts, and never from a later one.
  const upToNow = { accountId, kata: kata.slug, ...(attempt && { number: { lte: attempt.number } }) };
  const among = attempt === null || mode === 'practice' ? upToNow : { id: attempt.id };
  const [newest, draft] = await Promise.all([
    Promise.all(kata.languages.map((language) => newestIn(language, among))),
    database().draft.findFirst({
      where: { attempt: among, prose: { not: null } },
      orderBy: [{ savedAt: 'desc' }, { revision: 'desc' }],
      select: { prose: true },
    }),
  ]);
  const last = newest.reduce<Newest | null>(
    (latest, one) => (one !== null && (latest === null || one.at > latest.at) ? one : latest),
    null,
  );
  const sources = { ...untouched(mode, texts) };
  for (const one of newest) if (one !== null) sources[one.language] = one.source;
  return { language: last?.language ?? kata.languages[0] ?? null, sources, prose: decodeProse(draft?.prose ?? null) };
}

interface Newest {
  language: Language;
  source: string;
  at: Date;
}

async function newestIn(language: Language, attempt: object): Promise<Newest | null> {
  const where = { language, attempt };
  const [draft, submission] = await Promise.all([
    database().draft.findFirst({ where, orderBy: [{ savedAt: 'desc' }, { revision: 'desc' }] }),
    database().submission.findFirst({
      where,
      orderBy: { createdAt: 'desc' },
      select: { source: true, createdAt: true },
    }),
  ]);
  const found =
    submission !== null && (draft === null || submission.createdAt > draft.savedAt)
      ? { source: submission.source, at: submission.createdAt }
      : draft && { source: draft.source, at: draft.savedAt };
  return found && { language, source: decodeText(found.source), at: found.at };
}
