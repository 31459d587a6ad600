/** Reads an incident's stored text, for the site and for the command. */
import { countWords } from '#content/prose/prose.ts';
import { decodeText } from '#contract/text/codec.ts';
import { printable, type Report } from '#contract/text/saved-report.ts';
import type { Prisma } from '#prisma/generated/client.ts';

export type StoredText = Pick<Report, 'title' | 'text' | 'words'>;

/** Null if no text is stored for the incident. */
export async function selectOptionalText(
  database: Pick<Prisma.TransactionClient, 'publisherText'>,
  incident: string,
): Promise<StoredText | null> {
  const row = await database.publisherText.findUnique({ where: { incident } });
  if (row === null) return null;
  // Earlier versions stored text files as they came, and no word count.
  const text = printable(decodeText(row.text));
  return { title: row.title, text, words: row.words ?? countWords(text) };
}
