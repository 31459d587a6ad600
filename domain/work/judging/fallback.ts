/** Reads and submits the earlier code that stands in for a broken last draft. worker/jobs/fall-back.ts chooses it. */
import type { SavedCode } from '#content/attempt/code-left.ts';
import { closesAt } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import type { Unrestricted } from '../access/reader.ts';
import { readSavedCode, submitDraft, type Sender } from '../attempt/code-left.ts';

interface DueFallback extends SavedCode {
  /** The broken submission's. */
  id: string;
  attempt: Attempt;
  language: Language;
  sender: Sender;
}

const isDue = (id: string) => ({ id, fallbackAt: { not: null } });

export async function selectDueFallback(
  { database }: Unrestricted,
  id: string,
  language: Language,
): Promise<DueFallback | null> {
  const select = { by: true, fallbackAt: true, attempt: true };
  const row = await database.submission.findFirst({ where: isDue(id), select });
  if (!row?.fallbackAt) return null;
  const { attempt, fallbackAt: at } = row;
  const saved = await readSavedCode(database, attempt, { language, upTo: closesAt(at)! });
  return { ...saved, id, attempt, language, sender: { by: attempt.end === 'expired' ? 'deadline' : row.by, at } };
}

/** Does nothing twice, and leaves out code that was submitted in time. */
export async function submitFallback(
  transaction: Prisma.TransactionClient,
  { id, attempt, language, sender }: DueFallback,
  wanted: readonly { source: string; fallbackAt?: Date }[],
): Promise<void> {
  await transaction.$executeRaw`select from "Attempt" where id = ${attempt.id}::uuid for update`;
  const { count } = await transaction.submission.updateMany({ where: isDue(id), data: { fallbackAt: null } });
  if (count === 0) return;
  const inTime = { attemptId: attempt.id, language, createdAt: { lte: closesAt(sender.at)! } };
  for (const code of wanted)
    if ((await transaction.submission.count({ where: { ...inTime, source: encodeText(code.source) } })) === 0)
      await submitDraft(transaction, attempt, { ...code, language }, sender);
}
