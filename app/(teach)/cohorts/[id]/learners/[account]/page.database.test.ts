// @slow
import { beforeEach, expect, it, vi } from 'vitest';
import SharedPage from '#app/(learn)/shared/[cohort]/page.tsx';
import { ask, atWork, fail, minutesAgo, oneLeader, readThen } from '#app/(teach)/testing/work.ts';
import { levelSets } from '#content/level-sets.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { etcd, explain, pass, raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { selectLearnerSheet } from '#server/summaries/learner/sheet.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import type { PageText } from '#server/testing/page-text.ts';
import { keepWin } from '#server/work/level/wins.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import LearnerPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

let term: Awaited<ReturnType<typeof someTerm>>;
let ben: Actor;

beforeEach(async () => {
  term = await someTerm();
  ben = await term.member('Ben');
});

const pathOf = ({ id }: Actor): string => `/cohorts/${term.cohortId}/learners/${id}`;
const read = ({ id }: Actor, href = '/') =>
  readThen(LearnerPage, term.instructor, { params: { id: term.cohortId, account: id }, href });
const section = (page: PageText, opening: string) => page.each('section').find((words) => words.startsWith(opening));

it('an instructor steps to the previous and next learner, in the board’s order', async () => {
  const ada = await term.member('Ada');
  const cy = await term.member('Cy');
  const page = await read(ben, '/?sort=-name');
  expect(page.text).toContain('2 of 3');
  expect(page.targetsOf('Cy K')).toEqual([`${pathOf(cy)}?sort=-name`]);
  expect(page.targetsOf('Ada J')).toEqual([`${pathOf(ada)}?sort=-name`]);
  expect(page.targetsOf('Autumn')).toEqual([`/cohorts/${term.cohortId}?sort=-name`]);
  await atWork(ben, 10);
  await atWork(cy, 10);
  expect((await read(ben, '/?show=at-work')).each('nav')).toContain('1 of 2Cy J');
});

it('a learner’s page gives their roster entry and extra time, and says what is still empty', async () => {
  const cy = await term.member('Cy', { extraPercent: 25 });
  await term.invite('Cy', '1234', { accountId: cy.id, joinedAt: minutesAgo(60) });
  const page = await read(cy);
  expect(page.text).toContain('Student ID: 1234. Section: A. The learner can also see this page.');
  expect(page.text).toContain('Timed attempts are extended by 25');
  expect(page.each('button')).toContain('More time');
  expect(page.each('h2')).toEqual([
    'Attempts',
    'Course',
    'Completion standard',
    'Written work and reviews',
    'Hints and extra time',
  ]);
  expect(page.text).toMatch(/No attempts yet.*No written work to show.*No hints used/);
  expect(section(page, 'Course')).toContain(
    'Not met Overdue Missing: a timed pass and the one-sentence explanation Due Mon 26 Oct, 00:14, including 15 extra minutes',
  );
});

it('an instructor sees a late pass in the cohort’s time zone, and whether it is excused', async () => {
  await pass(ben, raft, '2020-10-26T10:00Z');
  await explain(ben, '2020-10-26T10:00Z', term.instructor);
  const late = await read(ben);
  expect(section(late, 'Course')).toBe(
    'Course 20 of 25 points Raft leader election20 of 20 Met Late Due Sun 25 Oct, 23:59 Submitted Mon 26 Oct, 11:00 1 try, best time 1:00 Other dates Leader election on etcd0 of 5 Not met Missing: a timed pass Other dates Times are in Berlin.',
  );
  expect(section(late, 'Written work')).toContain('Accepted by Somebody');
  await database().excuse.create({
    data: { cohortId: term.cohortId, accountId: ben.id, assignment: raft, excusedAt: minutesAgo(1) },
  });
  expect(section(await read(ben), 'Course')).toMatch(/Met Due .* Lateness excused Undo/);
});

it('an instructor sees a learner’s own dates, and why their pass does not count', async () => {
  const cohortId = term.cohortId;
  const terms = { title: 'Raft', closes: '2020-10-26T23:59' };
  await database().assignment.updateMany({ where: { cohortId, id: raft }, data: terms });
  await database().otherWindow.create({
    data: { cohortId, assignment: raft, accountId: ben.id, opens: '2020-10-21T09:00' },
  });
  await pass(ben, raft, '2020-10-20T10:00Z');
  expect(section(await read(ben), 'Course')).toContain(
    'before the opening doesn’t count Opens Wed 21 Oct, 09:00 Due Sun 25 Oct, 23:59 Closes Mon 26 Oct, 23:59',
  );
});

it('a learner’s own dates do not reorder the course', async () => {
  const cohortId = term.cohortId;
  const second = { cohortId, number: 2, opens: '2020-09-01T09:00' };
  await database().assignment.createMany({
    data: [
      { ...second, kata: raft, title: 'Resubmission', closes: '2020-12-01T12:00' },
      { ...second, kata: etcd, title: 'Warm-up', due: '2020-09-10T12:00' },
    ],
  });
  await database().otherWindow.create({
    data: { cohortId, assignment: raft, accountId: ben.id, due: '2021-01-01T09:00' },
  });
  const titles = ['Warm-up', 'Raft leader election', 'Resubmission', 'Leader election on etcd'];
  const { columns } = (await selectOptionalBoard(term.instructor, cohortId))!;
  expect(columns.map(({ hint }) => hint)).toEqual(titles);

  const inOrder = new RegExp(titles.join('.*'));
  expect(section(await read(ben), 'Course')).toMatch(inOrder);
  expect(section(await readThen(SharedPage, ben, { params: { cohort: cohortId } }), 'Course')).toMatch(inOrder);
});

it('a learner’s own page is the same whichever kata an unnamed exam has', async () => {
  const cohortId = term.cohortId;
  await pass(ben, 'logical-clocks', '2020-10-20T10:00Z');
  await fail(ben, await atWork(ben, 15), 4);
  const exam = {
    cohortId,
    number: 2,
    title: 'Final',
    opens: '2099-01-01T09:00',
    due: '2099-01-01T10:00',
    examMinutes: 30,
  };
  async function seenWith(kata: string) {
    await database().assignment.deleteMany({ where: { cohortId, title: 'Final' } });
    await database().assignment.create({ data: { ...exam, kata } });
    const sheet = await selectLearnerSheet(ben, (await selectOptionalPlace(ben, cohortId, ben.id))!);
    const { text, targets } = await readThen(SharedPage, ben, { params: { cohort: cohortId } });
    return { course: sheet.course, stages: sheet.work!.stages, text, targets };
  }
  const first = await seenWith(raft);
  expect(first.text).toContain('Final');
  for (const kata of ['logical-clocks', 'payments-on-redis']) expect(await seenWith(kata)).toEqual(first);
});

it('timely work is not late, and earns nothing while it awaits review', async () => {
  await pass(ben, raft, '2020-10-20T10:00Z');
  await explain(ben, '2020-10-20T10:00Z');
  const page = await read(ben);
  expect(section(page, 'Course')).toMatch(/^Course 0 of 25 points .* In review Missing: an instructor’s review Due/);
  expect(section(page, 'Written work')).toContain('Awaiting review');
});

it('an instructor sees each adjustment, and scaled, and when the work has overtaken it', async () => {
  const adjust = (points: string, reason: string) =>
    adjustAs(term.instructor, term.cohortId, [ben], { assignment: etcd, points, reason });
  await adjust('1', 'First\u202e try.');
  await adjust('4,5', 'Appeal.');
  expect(section(await read(ben), 'Course')).toMatch(
    /4.5 of 5 .* alone earns 0 points Set to 4.5 points “Appeal.” .* Undo Set to 1 point “First⟨U\+202E⟩ try.” .* since replaced Undo/,
  );
  await pass(ben, etcd, '2020-10-20T10:00Z');
  expect((await read(ben)).text).toContain(
    '4.5 of 5 Met Submitted Tue 20 Oct, 12:00 1 try, best time 1:00 The work would now earn 5 points.',
  );
  await database().assignment.updateMany({ where: { cohortId: term.cohortId, kata: etcd }, data: { points: 4 } });
  expect((await read(ben)).text).toContain('Set to 3.6 points');
});

it('a learner reads a reason, except during an attempt from memory, and can neither adjust nor undo', async () => {
  await adjustAs(term.instructor, term.cohortId, [ben], { points: '15', reason: 'Only the timer was wrong.' });
  const readOwn = () => readThen(SharedPage, ben, { params: { cohort: term.cohortId } });
  const page = await readOwn();
  expect(page.text).toContain('Set to 15 points “Only the timer was wrong.”');
  expect(page.each('button').join()).not.toMatch(/Adjust|Undo|Other dates/);
  await someAttempt(database(), ben.id, {
    kata: raft,
    mode: 'from_memory',
    limitSeconds: 60,
    deadlineAt: new Date(8e12),
  });
  expect((await readOwn()).text).toContain('Set to 15 points Adjusted');
});

it('partial credit links to its submission, unless the cohort may no longer open that', async () => {
  await database().assignment.updateMany({ where: { cohortId: term.cohortId }, data: { partial: true } });
  await pass(ben, raft, '2019-10-20T10:00Z');
  const { id } = await database().submission.findFirstOrThrow({ where: { accountId: ben.id } });
  const page = await read(ben);
  const stages = /Partial credit for ((\d) of \2 stages) Missing: the one-sentence/.exec(page.text)![1]!;
  expect(page.targetsOf(stages)).toEqual([`/submissions/${id}`]);
  const data = { gradesStaySince: minutesAgo(2), leftAt: minutesAgo(1) };
  await database().membership.updateMany({ where: { accountId: ben.id }, data });
  const former = await read(ben);
  expect(former.text).toContain(stages);
  expect(former.targetsOf(stages)).toEqual([]);
  expect(former.each('button')).toContain('Adjust');
});

it('an instructor sees where a learner is stuck, their question, and the help that they have had', async () => {
  const attemptId = await atWork(ben, 15);
  const last = await fail(ben, attemptId, 4);
  await ask(ben, term.cohortId, last);
  await database().grant.create({
    data: { attemptId, minutes: 7, grantedById: term.instructor.id, grantedAt: minutesAgo(9) },
  });
  await database().hintUse.create({ data: { attemptId, hint: 1, openedAt: minutesAgo(8) } });
  const page = await read(ben);
  expect(section(page, 'Working on')).toBe(
    'Working on Raft leader election timed, first attempt, started nothing saved yet7 min added by Somebody15:00 left',
  );
  expect(section(page, 'Stuck on')).toMatch(/broken in all 4 submissions .*The code broke the rule at line 2/);
  expect(page.targetsOf('“At most one leader per term”')).toEqual([
    `/cohorts/${term.cohortId}/rules/${raft}/${oneLeader}`,
  ]);
  expect(page.targetsOf('View code and verdict')).toEqual([`/submissions/${last}`]);
  expect(page.targetsOf('Comment on line 2')).toEqual([`/submissions/${last}?line=2`]);
  expect(section(page, 'Attempts')).toContain('20:00 1 rule broken so far');
  expect(section(page, 'Questions')).toMatch(/Waiting for an answer.*On line 1 .*Why\?$/);
  expect(section(page, 'Hints')).toMatch(/Hint 1: Where to start.*attempt 1 7 min granted by Somebody/);
});

it('an instructor sees only the texts and open attempt of a learner who does not share', async () => {
  const ed = await term.member('Ed', { sharesSince: null });
  await fail(ed, await atWork(ed, 15), 4);
  const page = await read(ed);
  expect(page.text).toContain('Not shared. Ed joined when');
  expect(page.each('h2')).toEqual(['Written work and reviews']);
  expect(section(page, 'Working on')).toBe('Working on Raft leader election timed 15:00 left');
});

it('an instructor pages through one kata’s attempts, and keeps the filter both ways', async () => {
  const ended = { accountId: ben.id, kata: raft, mode: 'practice', end: 'abandoned', contentHash: '' } as const;
  const data = Array.from({ length: 31 }, (_, index) => {
    const at = minutesAgo(60 - index);
    return { ...ended, number: index + 1, startedAt: at, endedAt: at };
  });
  const [oldest] = await database().attempt.createManyAndReturn({ data });
  await pass(ben, etcd, '2020-10-20T10:00Z');
  const filtered = `${pathOf(ben)}?kata=${raft}`;
  const first = await read(ben, filtered);
  expect(first.text).toContain('1 to 30 of 31');
  expect(first.targetsOf('Raft leader election')).toHaveLength(30);
  expect(first.targetsOf('All 32')).toEqual([pathOf(ben)]);
  expect(first.targetsOf('Raft leader election 31')).toEqual([filtered]);
  expect(first.targetsOf('Newer')).toEqual([]);
  expect(first.targetsOf('Older')).toEqual([`${filtered}&page=2`]);
  const last = await read(ben, `${filtered}&page=9`);
  expect(last.text).toContain('31 to 31 of 31');
  expect(last.targetsOf('Raft leader election')).toEqual([`/attempts/${oldest!.id}`]);
  expect(last.targetsOf('Newer')).toEqual([filtered]);
  expect(last.targetsOf('Older')).toEqual([]);
  expect(last.each('h2')).not.toContain('Optional katas');
});

it('an instructor sees the evidence for each requirement, and the optional work', async () => {
  await database().assignment.deleteMany({ where: { cohortId: term.cohortId } });
  await completeAlone(ben);
  await pass(ben, etcd, '2020-10-20T10:00Z');
  const { title, id, shortest } = levelSets.find(({ kata }) => kata === raft)!.levels[0]!;
  await keepWin(ben.id, raft, id, [...shortest, 'one more']);
  const page = await read(ben);
  expect(page.text).toContain('Completion standard 3 of 5 met');
  expect(
    page
      .each('summary')
      .join()
      .match(/Met|In review|\d more/g),
  ).toEqual(['Met', 'Met', 'Met', 'In review', 'In review', '1 more']);
  expect(page.text).toMatch(/Attempt 2, 12:00, from memory, Attempt 1, 12:00, .*2018, 15:00, .*review/);
  expect(section(page, 'Written work')!.match(/Self-assessed, awaiting review/g)).toHaveLength(7);
  expect(section(page, 'Optional katas')).toMatch(/etcd ?passed in 1:00$/);
  expect(page.each('tbody').at(-1)).toBe(`1 ${title} ${shortest.length} ${shortest.length + 1} (+1 over par)`);
});
