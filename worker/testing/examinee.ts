/** A learner who sits an exam for 40 points, and a worker for their jobs. Call `withServerDatabase` first. */
import { randomUUID } from 'node:crypto';
import { expect } from 'vitest';
import type { Language } from '#contract/language/languages.ts';
import { withClock } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { examMinute } from '#server/testing/exam.ts';
import type { dueExam } from '#server/work/exam/testing/candidate.ts';
import { judgeJob, type JobRunner } from '../jobs/judge-job.ts';
import { expireAt, submissionsOf, text } from './timed-attempts.ts';

/** Starts the exam at minute `from`. Each step then takes two seconds, so that the timeline merges most saves. */
export async function sit(
  { cohort, actor, ada }: Awaited<ReturnType<typeof dueExam>>,
  judge: JobRunner['judge'],
  from = 0,
) {
  const { id, kata } = await ada.sit(from);
  const workerId = randomUUID();
  const runner = {
    judge,
    database: database(),
    store: createJobStore(unrestricted(database(), 'worker'), workerId),
    workerId,
    log: () => {},
  };
  let minute = from;
  let base = 0;
  const next = (): number => (minute += 2 / 60);

  /** Resolves to false if no submission was waiting. */
  async function judgeNext(): Promise<boolean> {
    const row = (await submissionsOf(id)).find(({ state }) => state !== 'done');
    if (row) await judgeJob((await runner.store.take({ kind: 'submission', id: row.id }))!, runner);
    return row !== undefined;
  }

  return {
    id,
    runner,
    judgeNext,
    async type(language: Language, ...sources: string[]): Promise<void> {
      for (const source of sources) {
        expect(await ada.save(next(), id, base, source, { language, unsavedMs: 600_000 })).toMatchObject({
          status: 200,
        });
        base += 1;
      }
    },
    async send(how: 'submit' | 'run' | 'runHere', language: Language, source: string): Promise<void> {
      expect((await ada[how](next(), id, source, { language })).status).toBeLessThan(300);
    },
    async end(how: 'deadline' | 'finish'): Promise<void> {
      const ended = await (how === 'finish' ? ada.finish(next(), id) : expireAt(examMinute(from + 31), id));
      expect(['ended', 'expired']).toContain(ended.kind);
    },
    /** Judges everything, and resolves to the submitted sources. */
    async judgeAll(): Promise<string[]> {
      while (await judgeNext());
      return (await submissionsOf(id)).map(text);
    },
    async grade() {
      const { learners } = await withClock(examMinute(600), () => readGrades(asCohort(cohort), [actor.id]));
      return learners.get(actor.id)!.grades.find((one) => one.kata === kata)!;
    },
  };
}
