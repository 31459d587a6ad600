/** Judges work on a cohort's own kata. A worker loads a version when a job first needs it. */
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { type Job, jobChannel } from '#contract/job/queue.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import type { KataFailure, Verdict } from '#contract/verdict/verdict.ts';
import { versionFor } from '#domain/kata/own-rows.ts';
import { oncePerVersion } from '#domain/kata/read-version.ts';
import { neutralFailure } from '#grader/job.ts';
import type { Judge, KataJudge } from '#grader/judge.ts';
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';

interface Judging {
  database: PrismaClient;
  judge: Pick<Judge, 'on'>;
}

interface Work {
  kind: Job['kind'] | 'inspection';
  id: string;
  kata: string;
}

/** The contract of the attempt that was open or in overtime when the row `sent` was, or else null. */
const contractAt = (table: Prisma.Sql, id: string, at: Prisma.Sql): Prisma.Sql => Prisma.sql`(
  select case when a."endedAt" is null or a."end" = 'expired' or a."endedAt" > ${at} then a.contract end
  from ${table} sent join "Attempt" a on a."accountId" = sent."accountId" and a.kata = sent.kata
  where sent.id = ${id}::uuid and a."startedAt" <= ${at} order by a.number desc limit 1)`;

const contractOf: Record<Work['kind'], (id: string) => Prisma.Sql> = {
  submission: (id) =>
    Prisma.sql`(select contract from "Attempt" where id = (select "attemptId" from "Submission" where id = ${id}::uuid))`,
  run: (id) => contractAt(Prisma.sql`"Run"`, id, Prisma.sql`sent."createdAt"`),
  inspection: (id) => contractAt(Prisma.sql`"Inspection"`, id, Prisma.sql`now()`),
};

/** It asks for the version each time, so that all workers agree on a new one at once. Throws if the kata is gone. */
export async function ownJudgeFor({ kind, id, kata }: Work, judging: Judging): Promise<KataJudge> {
  const [row] = await judging.database.$queryRaw<{ version: number }[]>`
    select ${versionFor(contractOf[kind](id))} as version from "OwnKata" k where slug = ${kata} and version is not null`;
  if (row === undefined) throw new Error(`The kata ${kata} no longer exists.`);
  return judgeOfVersion(kata, row.version, judging);
}

/** The description keeps the kata's name, from which learners import its contract. */
const readJudged = oncePerVersion((files, { kata: slug }) => {
  const { description, suite, checks } = parseJudgedParts(files);
  return { ...judgedFolder(description, suite, checks), slug };
});

/** Its verdicts name the version. If the suite fails, only the kata's staff learn how. */
export async function judgeOfVersion(kata: string, version: number, { database, judge }: Judging): Promise<KataJudge> {
  const { grade, run, inspect } = judge.on(await readJudged(database, kata, version));

  async function warnStaff(failure: KataFailure): Promise<void> {
    await database.$executeRaw`
      update "KataVersion" v set failure = ${JSON.stringify(failure)}::jsonb from "OwnKata" k
      where v.kata = ${kata} and v.number = ${version}::int and v.failure is null and k.slug = v.kata
      returning pg_notify(${jobChannel}, json_build_object('kind', 'cohort', 'id', k."cohortId")::text)::text`;
  }

  async function forLearners<Result extends Verdict | RunReport>(result: Result): Promise<Result> {
    const failure = result.kind === 'internal-error' && result.kataError;
    if (!failure) return result;
    await warnStaff(failure);
    return { ...result, kataError: neutralFailure };
  }

  return {
    async grade(request, onProgress) {
      let lateFailure: KataFailure | undefined;
      const verdict = await grade(request, onProgress, ({ failure }) => (lateFailure = failure));
      if (lateFailure) await warnStaff(lateFailure);
      return forLearners({ ...verdict, version });
    },
    run: async (request) => forLearners(await run(request)),
    inspect,
  };
}
