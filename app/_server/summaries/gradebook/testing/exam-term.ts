/** Stores a cohort with homework for 5 points, and an exam whose five stages earn 40. */
import { findKata } from '#content/catalogue.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { examKata, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { failure } from '#server/testing/stored-work.ts';
import { selectCohortFile } from '../files.ts';
import { raft, someTerm } from './term.ts';

export function holding(held: number): Verdict {
  const stages = findKata(examKata)!.stages!.map(
    (id, index) => ({ id, title: id, outcome: index < held ? 'held' : 'broken' }) as const,
  );
  return { ...failure, stages };
}

export async function someExamTerm() {
  const term = await someTerm();
  const { cohortId, instructor } = term;
  await database().cohort.update({ where: { id: cohortId }, data: { timeZone: 'UTC' } });
  await database().assignment.updateMany({ where: { cohortId, kata: raft }, data: { isSet: false } });
  await storeExam(cohortId, { partial: true });
  return {
    ...term,
    /** It has ended, unless `over` says otherwise. */
    sit: (learner: Actor, over: Partial<Prisma.AttemptUncheckedCreateInput> = {}) =>
      storeSitting(learner, cohortId, { endedAt: examMinute(30), end: 'expired', ...over }),
    async file(name: string): Promise<Response> {
      const file = await selectCohortFile(instructor, cohortId, name);
      if (file === null || 'message' in file) throw new Error(`${name} was refused`);
      return new Response(file.body);
    },
  };
}
