/** One learner's exam, with resits, regrades and exemptions at random. It counts the points by a reading of its own. */
import { expect } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { pointsOf } from '#content/course/score.ts';
import { withClock } from '#domain/clock.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { randomOf } from '#grader/sim/random.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { setWindow } from '#server/summaries/other-window/windows.ts';
import { someActor } from '#server/testing/database.ts';
import { examKata, examMinute } from '#server/testing/exam.ts';
import { judged } from '#server/testing/stored-work.ts';
import { dueExam } from '#server/work/exam/testing/candidate.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { selectLearnerWork } from '#server/work/standing/testing/own-work.ts';
import { someVerdict } from './random-term.ts';
import { regradedIn, regradeWith } from './regraded-work.ts';

const worth = 40;
const turns = 16;
/** Each turn has its own window. */
const turnMinutes = 100;

const wallAt = (minute: number): string => examMinute(minute).toISOString().slice(0, 16);

/** Returns the cases that it reached. */
export async function playExam(seed: number): Promise<string[]> {
  const random = randomOf(seed);
  const consent = { joinedAt: examMinute(-1), sharesSince: examMinute(-1) };
  const { cohort, actor, ada } = await dueExam({ title: 'Final', partial: true }, consent);
  const instructor = await someActor();
  await database().membership.create({ data: { cohortId: cohort, accountId: instructor.id, role: 'instructor' } });
  const key = { cohort, assignment: examKata };
  const sittings: { id: string; kata: string }[] = [];
  let isExempt = false;

  async function sit(minute: number): Promise<void> {
    const { id } = await ada.sit(minute);
    const attempt = await database().attempt.findUniqueOrThrow({ where: { id } });
    for (const after of [1, 2].slice(random.below(2))) await judged(attempt, after, someVerdict(random, attempt.kata));
    await ada.finish(minute + 5, id);
    sittings.push(attempt);
  }
  async function regrade(apply: 'gains' | 'both'): Promise<void> {
    const all = await database().submission.findMany({ where: { accountId: actor.id }, orderBy: { createdAt: 'asc' } });
    const verdicts = Object.fromEntries(all.map(({ id, kata }) => [id, someVerdict(random, kata)]));
    await regradeWith({ cohortId: cohort, assignment: examKata, kata: examKata }, verdicts, apply);
  }
  const acts = {
    async resit(minute: number) {
      const otherKata = random.pick([null, 'raft-election', 'quorum-register']);
      const window = { opens: wallAt(minute), due: null, closes: wallAt(minute + 60), resit: sittings.length + 1 };
      const allowed = await setWindow(instructor, { ...key, for: { account: actor.id }, ...window, otherKata });
      expect(allowed).toMatchObject({ kind: 'done' });
      if (isExempt) return expect(await ada.start(minute)).toMatchObject({ kind: 'refused' });
      await sit(minute);
      expect(sittings.at(-1)!.kata).toBe(otherKata ?? examKata);
    },
    gains: () => regrade('gains'),
    both: () => regrade('both'),
    async exemption() {
      if (isExempt) await database().adjustment.deleteMany({ where: { cohortId: cohort } });
      else await adjustAs(instructor, cohort, [actor], { assignment: examKata, points: null });
      isExempt = !isExempt;
    },
  };
  async function expectedPoints(): Promise<number> {
    const { id, kata } = sittings.at(-1)!;
    const shares = regradedIn(cohort, examKata, (await selectLearnerWork(actor)).work).flatMap((item) => {
      if (item.kind !== 'submission' || item.attempt.id !== id) return [];
      return item.outcome === 'passed' ? 1 : (item.held ?? 0) / findKata(kata)!.stages!.length;
    });
    return Number((worth * Math.max(...shares)).toFixed(2));
  }

  await sit(0);
  const seen: string[] = [];
  let before = await expectedPoints();
  for (let minute = turnMinutes; minute <= turns * turnMinutes; minute += turnMinutes) {
    await database().rateLimit.deleteMany();
    const act = random.pick(['resit', 'resit', 'gains', 'both', 'both', 'exemption'] as const);
    await withClock(examMinute(minute), async () => acts[act](minute));
    const points = await expectedPoints();
    await withClock(examMinute(minute + 70), async () => {
      const { grades } = (await readGrades(asCohort(cohort))).learners.get(actor.id)!;
      const [own] = (await selectProgress(actor)).course.exams;
      const shown = [pointsOf(grades.find(({ exam }) => exam)!), own!.exemption ? null : own!.points];
      expect(shown, `seed ${seed}, minute ${minute}`).toEqual(isExempt ? [null, null] : [points, points]);
    });
    if (act === 'gains') expect(points).toBeGreaterThanOrEqual(before);
    seen.push(isExempt ? 'exempt' : `${act} ${['lowers', 'keeps', 'raises'][Math.sign(points - before) + 1]}`);
    if (sittings.at(-1)!.kata !== examKata) seen.push('resit on another kata');
    before = points;
  }
  return seen;
}
