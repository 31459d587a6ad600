/** Judges one stored failure again, and keeps the result beside it. The submission's own verdict stays. */
import type { Mode } from '#contract/attempt/attempt.ts';
import type { GradeRequest } from '#contract/judge/request.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import { gainOf, type Result } from './gain.ts';
import { resultIn } from './waiting.ts';

export interface Rejudging {
  database: PrismaClient;
  judge: { grade(request: GradeRequest): Promise<Verdict> };
  /** The `suite` of the verdict's row in `Regrade`, by which a later run knows what is left. Null keeps no row. */
  suiteOf(verdict: Verdict): string | null;
}

/** Undefined if, since the submission was listed, its account has been erased or a worker has taken it. */
export async function judgeOnceMore(
  { id, kata, part }: { id: string; kata: string; part: string | null },
  { database, judge, suiteOf }: Rejudging,
): Promise<Verdict | undefined> {
  const [row] = await database.$queryRaw<{ language: string; source: Uint8Array; stored: Result; mode: Mode }[]>`
    select language, source, ${resultIn('verdict')} as stored, a.mode::text
    from "Submission" s join "Attempt" a on a.id = s."attemptId" where s.id = ${id}::uuid and state = 'done'`;
  if (row === undefined) return undefined;
  const language = languageSchema.parse(row.language);
  const verdict = await judge.grade({ kata, part: part ?? undefined, language, source: decodeText(row.source) });
  const suite = suiteOf(verdict);
  if (suite === null) return verdict;
  const pass = gainOf({ kata, mode: row.mode }, row.stored, verdict)
    ? (verdict as Prisma.InputJsonObject)
    : Prisma.DbNull;
  const sharesCompared = verdict.kind !== 'internal-error';
  const data = { suite, at: new Date(), outcome: verdict.kind, stagesCompared: true, sharesCompared, pass };
  await database.regrade.upsert({ where: { submissionId: id }, create: { submissionId: id, ...data }, update: data });
  return verdict;
}
