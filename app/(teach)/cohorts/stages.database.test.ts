/** The stages on a cohort's pages. */
import { beforeAll, expect, it, vi } from 'vitest';
import { readStages } from '#content/kata-files/read-stages.ts';
import { failedWith } from '#contract/testing/verdicts.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { pass, raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { atWork, fail, minutesAgo, oneLeader, readThen } from '../testing/work.ts';
import ResultsPage from './[id]/assignments/[assignment]/page.tsx';
import LearnerPage from './[id]/learners/[account]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

let term: Awaited<ReturnType<typeof someTerm>>;
let ben: Actor;

/** Submits once for each number of stages that hold. Every verdict opens with the second rule that it lists. */
async function climb(learner: Actor, helds: readonly number[]): Promise<void> {
  const stages = (await readStages()).get(raft)!;
  const attemptId = await atWork(learner, 25);
  const failed = failedWith([], ['durable-before-send', oneLeader]);
  const cause = { invariant: 'leader-has-majority', message: 'A vote counted twice.', causes: [], cited: [], line: 2 };
  await database().submission.createMany({
    data: helds.map((held, index) => ({
      accountId: learner.id,
      attemptId,
      kata: raft,
      language: 'typescript',
      source: Buffer.from('lead();\nvotes++;'),
      state: 'done',
      createdAt: minutesAgo(helds.length - index),
      verdict: {
        ...failed,
        violations: [failed.violations[0]!, { ...failed.violations[1]!, lead: true, line: 1, cause }],
        stages: stages.map((stage, place) => ({ ...stage, outcome: place < held ? 'held' : 'broken' })),
      },
    })),
  });
}

beforeAll(async () => {
  term = await someTerm();
  await climb(await term.member('Ada'), [0, 0, 1, 1, 2, 2, 3]);
  ben = await term.member('Ben');
  await climb(ben, [0, 3, 3, 3, 3]);
  await climb(await term.member('Cy'), [0]);
  const di = await term.member('Di');
  await pass(di, raft, '2020-10-20T10:00Z');
  await climb(di, [1]);
  await climb(await term.member('Ed', { sharesSince: null }), [4]);
  const flo = await term.member('Flo');
  await fail(flo, await atWork(flo, 25), 1);
});

const readResults = () => readThen(ResultsPage, term.instructor, { params: { id: term.cohortId, assignment: raft } });

it('an instructor sees how many of the learners who share their work stand at each stage', async () => {
  const page = await readResults();
  expect(page.each('li').filter((line) => /\w\d learners?$/.test(line))).toEqual([
    '1 of 5A calm election1 learner',
    '4 of 5Restarts2 learners',
    'All stages hold1 learner',
    'Stage not known1 learner',
  ]);
  expect(page.text).not.toContain('Logs');
});

const readBen = (reader: Actor) => readThen(LearnerPage, reader, { params: { id: term.cohortId, account: ben.id } });

it('a learner’s page names their stage, and the rule and cause that their verdict shows', async () => {
  const { text } = await readBen(term.instructor);
  expect(text).toContain('Raft: Restartsstage 4 of 5');
  expect(text).toContain('Stuck on “At most one leader per term”');
  expect(text).toMatch(/A vote counted twice\..* at line 2/);
});

it('a learner’s page names no stage of a kata that its reader is doing from memory', async () => {
  const colleague = await term.member('Gus', { role: 'instructor' });
  const deadlineAt = new Date(Date.now() + 3_600_000);
  await someAttempt(database(), colleague.id, { kata: raft, mode: 'from_memory', limitSeconds: 7200, deadlineAt });
  expect((await readBen(colleague)).text).not.toContain('Restarts');
});

it('the results say that all stages hold after a pass in practice', async () => {
  const { id: accountId } = await term.member('Hal');
  const { id: attemptId } = await someAttempt(database(), accountId, { kata: raft });
  const program = { kata: raft, language: 'typescript', source: Buffer.from('') };
  await database().submission.create({
    data: { ...program, accountId, attemptId, state: 'done', verdict: { kind: 'passed' } },
  });
  expect((await readResults()).each('li')).toContain('All stages hold2 learners');
});
