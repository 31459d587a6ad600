// @slow
/** SQL skips submissions for speed. On seeded random work, it must agree with the pure rules on all rows. */
import { randomUUID } from 'node:crypto';
import { beforeAll, expect, test } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Assignment } from '#content/course/course.ts';
import { isUnjudged } from '#content/course/credit.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { gradesOf } from '#content/course/grade.ts';
import { inScope, ofAssignment, scopeOf } from '#content/course/scope.ts';
import { isWithinLimit } from '#content/course/shares.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { courseWith, someAssignment } from '#content/testing/grade-in.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { isFull } from '#contract/testing/depth.ts';
import { hourMs, minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import { readGradesUnder } from '#domain/work/standing/grades.ts';
import { readDeciding } from '#domain/work/standing/verdicts.ts';
import { randomOf } from '#grader/sim/random.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectLearnerWork } from './testing/own-work.ts';
import { bytes, now, someWriting } from './testing/random-history.ts';

withServerDatabase();

const random = randomOf(8117);
const katas = ['logical-clocks', 'raft-election', 'idempotent-payments'];
const languages = ['typescript', 'python'] as const;
/** Each kata has one attempt an hour. */
const hours = 5;
const hourAt = (hour: number): number => now.getTime() + (hour - 2 * hours) * hourMs;
/** The middle of an attempt's time. */
const someMomentMs = (): number => hourAt(random.below(hours)) + 15 * minuteMs;

function someVerdict(kata: string, isPart: boolean): Prisma.InputJsonObject | null {
  const part = isPart ? { part: 'process' } : {};
  if (random.chance(0.12)) return { kind: 'passed', ...part };
  if (random.chance(0.12)) return random.pick([null, { kind: 'internal-error' }, { kind: 'rejected' }]);
  const ids = findKata(kata)!.stages!;
  const broken = random.below(ids.length);
  const stages = ids.map((id, index) => ({ id, outcome: index === broken || random.chance(0.1) ? 'broken' : 'held' }));
  return { kind: random.pick(['failed', 'failed', 'crashed']), stages, ...part };
}

async function someAttempt(accountId: string, kata: string, hour: number, examCohortId: string | null): Promise<void> {
  const mode = examCohortId ? 'timed' : random.pick(['practice', 'timed', 'timed', 'from_memory'] as const);
  const after = (ms: number) => new Date(hourAt(hour) + ms);
  const limitMs = 30 * minuteMs;
  const exam = { examCohortId, assignment: 'exam', sitting: hour, sessionId: randomUUID() };
  const { id: attemptId } = await database().attempt.create({
    data: {
      accountId,
      kata,
      mode,
      number: hour + 1,
      contentHash: '',
      startedAt: after(0),
      deadlineAt: mode === 'practice' ? null : after(limitMs),
      endedAt: after(40 * minuteMs),
      end: random.pick(['handed_in', 'handed_in', 'expired', 'abandoned']),
      ...(examCohortId && { ...exam, standardDeadlineAt: after(20 * minuteMs) }),
    },
  });
  const edges = [16 * minuteMs - 1, 16 * minuteMs, limitMs + graceMs, limitMs + graceMs + 1];
  const times = Array.from({ length: random.below(7) }, () =>
    random.chance(0.3) ? random.pick(edges) : random.below(35 * minuteMs),
  );
  const data = [...new Set(times)].map((ms) => {
    const verdict = someVerdict(kata, kata === 'logical-clocks' && mode === 'from_memory');
    const judged = verdict && { verdict, state: 'done' as const };
    const language = random.pick(languages);
    return { accountId, kata, attemptId, createdAt: after(ms), language, source: bytes({}), ...judged };
  });
  await database().submission.createMany({ data });
  if (kata !== 'idempotent-payments' || random.chance(0.5)) return;
  const createdAt = after(random.below(35 * minuteMs));
  await someWriting({ accountId, kata, attemptId, kind: 'argument', words: 90, createdAt }, reviewerId);
}

function someHomework(kata: string): Assignment {
  const partial = random.chance(0.8);
  const earlier = random.chance(0.2) ? { locked: false, datesOnly: false } : null;
  return someAssignment(kata, {
    partial,
    earlier,
    timed: earlier !== null || random.chance(0.4),
    latePercent: random.chance(0.6) ? null : 50,
    dueMs: random.chance(0.4) ? null : someMomentMs(),
    markedText: partial && !earlier ? findKata(kata)!.prose : undefined,
    languages: random.chance(0.5) ? [] : [random.pick(languages)],
    opensMs: random.chance(0.6) ? null : hourAt(random.below(3)) + random.pick([0, 10 * minuteMs]),
    closesMs: random.chance(0.6) ? null : someMomentMs(),
  });
}

let cohortId: string;
let reviewerId: string;
const learners: { id: string; work: readonly WorkItem[]; enrolment: Enrolment }[] = [];

beforeAll(async () => {
  reviewerId = (await someActor()).id;
  ({ id: cohortId } = await database().cohort.create({ data: { name: 'Autumn', joinCode: randomUUID() } }));
  for (let each = 0; each < (isFull ? 200 : 40); each += 1) {
    const actor = await someActor();
    const joinedAt = new Date(hourAt(-1));
    const leftAt = random.chance(0.3) ? new Date(someMomentMs()) : null;
    const consent = { sharesSince: joinedAt, gradesStaySince: joinedAt };
    await database().membership.create({
      data: { cohortId, accountId: actor.id, role: 'learner', joinedAt, leftAt, ...consent },
    });
    const sittings = random.below(3);
    for (const kata of katas)
      for (let hour = 0; hour < hours; hour += 1) {
        const isSitting = kata === 'raft-election' && hour >= 1 && hour <= sittings;
        if (isSitting || random.chance(0.6)) await someAttempt(actor.id, kata, hour, isSitting ? cohortId : null);
      }
    const enrolment = (await readEnrolments(asCohort(cohortId), 'UTC', [actor.id])).get(actor.id)!;
    learners.push({ id: actor.id, work: (await selectLearnerWork(actor)).work, enrolment });
  }
}, 120_000);

const seeds = Array.from({ length: 50 }, (_, seed) => seed);

test('the submissions that a cohort reads give the same grades as all of them', async () => {
  const seen = new Set<unknown>();
  for (const seed of seeds) {
    const window = { opensMs: hourAt(1), closesMs: hourAt(3), examMinutes: 30 };
    const exam = someAssignment('raft-election', { id: 'exam', supervised: true, partial: true, ...window });
    const course = courseWith(...katas.map(someHomework), ...(seed % 2 === 0 ? [exam] : []));
    const [read] = await withClock(now, () => readGradesUnder(asCohort(cohortId), [course]));
    for (const { id, work, enrolment } of learners) {
      const expected = gradesOf(work, course, enrolment, now.getTime());
      expect(read!.learners.get(id)!.grades, `course ${seed}`).toEqual(expected);
      for (const grade of expected)
        seen.add(grade.state).add(grade.pending).add(grade.outside).add(grade.exam?.sitting);
    }
  }
  expect([...seen]).toEqual(expect.arrayContaining(['met', 'open', 'verdict', 'our-error', 'early', 'after-close', 2]));
});

test('homework without shares is decided by the last judged submission that could earn points', async () => {
  let decided = 0;
  for (const seed of seeds) {
    const assignment = { ...someHomework(katas[seed % katas.length]!), partial: false, markedText: undefined };
    const course = courseWith(assignment);
    const results = learners
      .filter(({ enrolment }) => enrolment.leftMs === null)
      .map((one) => ({ ...one, grade: gradesOf(one.work, course, one.enrolment, now.getTime())[0]! }));
    const deciding = await readDeciding(asCohort(cohortId), assignment, results);
    for (const { id, work, enrolment } of results) {
      const last = inScope(ofAssignment(work, assignment, course), scopeOf(assignment, enrolment))
        .filter((item) => item.kind === 'submission')
        .findLast((item) => isWithinLimit(item) && !isUnjudged(item));
      expect(deciding.get(id)?.id, `course ${seed}`).toBe(last?.id);
    }
    decided += deciding.size;
  }
  expect(decided).toBeGreaterThan(100);
});
