/** Judges work on a cohort's own kata. A worker loads a version when a job first needs it. */
import { remembered } from '#content/course/remembered.ts';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { jobChannel } from '#contract/job/queue.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import type { KataFailure, Verdict } from '#contract/verdict/verdict.ts';
import { oncePerVersion } from '#domain/kata/read-version.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { selectJudgingVersion, type JudgedWork } from '#domain/work/judging/job-store.ts';
import { neutralFailure } from '#grader/job.ts';
import type { Judge, KataJudge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';

interface Judging {
  database: PrismaClient;
  judge: Pick<Judge, 'on'>;
}

/** It asks for the version each time, so that all workers agree on a new one at once. Throws if the kata is gone. */
export const ownJudgeFor = async (work: JudgedWork, judging: Judging): Promise<KataJudge> =>
  judgeOfVersion(work.kata, await selectJudgingVersion(unrestricted(judging.database, 'worker'), work), judging);

/** The description keeps the kata's name, from which learners import its contract. */
const readJudged = oncePerVersion((files, { kata: slug }) => {
  const { description, suite, checks } = parseJudgedParts(files);
  return { ...judgedFolder(description, suite, checks), slug };
});

/** The judge admits a suite once per object. The rules come as JSON, because `remembered` compares by identity. */
const without = remembered((kata: JudgedKata, rules: string): JudgedKata => ({
  ...kata,
  folder: { ...kata.folder!, excluded: JSON.parse(rules) as string[] },
}));

/** Its verdicts name the version, and leave out the `excluded` rules. If the suite fails, only the kata's staff learn how. */
export async function judgeOfVersion(
  kata: string,
  version: number,
  { database, judge }: Judging,
  excluded: readonly string[] = [],
): Promise<KataJudge> {
  const whole = await readJudged(database, kata, version);
  const { grade, run, inspect } = judge.on(excluded.length === 0 ? whole : without(whole, JSON.stringify(excluded)));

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
