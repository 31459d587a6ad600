/** A new version sends the finished internal errors back to the judge. This covers those that finish after it. */
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';

/**
 * Runs the statement that writes a submission's internal error, and returns its count. If a later version would now
 * judge the submission, that gets it at once, with all its tries.
 */
export const unlessMended = (
  database: PrismaClient,
  finishing: Prisma.Sql,
  { id, kata, version }: { id: string; kata: string; version: number },
): Promise<number> =>
  database.$transaction(async (transaction) => {
    // `addVersion` locks this row too, so either it sees our error, or we see its version.
    await transaction.$executeRaw`select from "OwnKata" where slug = ${kata} for key share`;
    const count = await transaction.$executeRaw(finishing);
    await transaction.$executeRaw`
      update "Submission" s set "rejudgeAt" = now(), rejudgings = 0 from "Attempt" a
      where s.id = ${id}::uuid and s.outcome = 'internal-error' and a.id = s."attemptId" and exists (
        select from "KataVersion" where kata = ${kata} and contract = a.contract and number > ${version}::int)`;
    return count;
  });
