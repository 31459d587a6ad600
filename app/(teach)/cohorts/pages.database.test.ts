import { beforeAll, expect, it, vi } from 'vitest';
import { levelSets } from '#content/level-sets.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { added } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { etcd, explain, pass, raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import type { PageText } from '#server/testing/page-text.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { keepWin } from '#server/work/level/wins.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import { ask, atWork, fail, minutesAgo, oneLeader, readThen } from '../testing/work.ts';
import WinsPage from './[id]/break-it/page.tsx';
import CoursePage from './[id]/course/page.tsx';
import OwnIncidentPage from './[id]/incidents/[own]/page.tsx';
import IncidentsPage from './[id]/incidents/page.tsx';
import CohortPage from './[id]/page.tsx';
import PeoplePage from './[id]/people/page.tsx';
import ClassPage from './[id]/rules/[kata]/[rule]/class/page.tsx';
import RulePage from './[id]/rules/[kata]/[rule]/page.tsx';
import { selectSide } from './_activity/select-side.ts';
import CohortsPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

let term: Awaited<ReturnType<typeof someTerm>>;
let ada: Actor;
let cy: Actor;
let home: string;
let board: PageText;
const rule = { kata: raft, rule: oneLeader };

const read = (page: Parameters<typeof readThen>[0], { instructor, cohortId } = term, params = {}, href = '/') =>
  readThen(page, instructor, { params: { id: cohortId, ...params }, href });

// Ada has finished, Ben asks for help, Cy is stuck, Di has not started, Ed does not share, and Flo has not joined.
beforeAll(async () => {
  term = await someTerm();
  home = `/cohorts/${term.cohortId}`;
  await database().cohort.update({ where: { id: term.cohortId }, data: { joinCode: 'ABCDEFGH' } });
  ada = await term.member('Ada');
  const practice = { kata: raft, startedAt: minutesAgo(9), endedAt: minutesAgo(5), end: 'abandoned' } as const;
  await fail(ada, (await someAttempt(database(), ada.id, practice)).id, 2);
  await pass(ada, raft, '2020-11-01T11:57Z');
  await pass(ada, etcd, '2020-10-20T10:00Z');
  await explain(ada, '2020-11-01T11:57Z', term.instructor);
  const ben = await term.member('Ben');
  await ask(ben, term.cohortId, await fail(ben, await atWork(ben, 25), 1));
  cy = await term.member('Cy');
  const attemptId = await atWork(cy, 15);
  await fail(cy, attemptId, 4);
  await database().grant.create({ data: { attemptId, minutes: 7, grantedAt: minutesAgo(9) } });
  await term.member('Di');
  await explain(await term.member('Ed', { sharesSince: null }), '2020-10-20T10:00Z');
  await term.invite('Flo', '6');
  board = await read(CohortPage);
});

it('an instructor sees each learner’s progress, lateness and points', () => {
  expect(board.each('tr')).toEqual([
    'Learner Raft 1 met it20 pointsdue 25 OctResults etcd 1 met it5 points Results Points of 25 Seen',
    expect.stringMatching(/^Ada 20 late .* 25of 25 3 min ago$/),
    expect.stringMatching(/^Ben 0 overdue .* 0of 25 5 min ago$/),
    expect.stringMatching(/^Cy 4 tries, same rule .* 0 overdue /),
    expect.stringMatching(/^Di 0 overdue.* not started/),
    'Ed not shared',
  ]);
  expect(board.text).toContain('All 5 Need help 1 Late 4 Working 2 Complete 1');
  expect(board.text).toContain('met in review partly met not met5* adjusted points');
  expect(board.targetsOf('Results')).toEqual([raft, etcd].map((id) => `${home}/assignments/${id}`));
  expect(board.each('h2')).not.toContain('Before the first day');
});

it('the first day’s checklist gives way to the board once a due date has passed', async () => {
  const instructor = await someActor();
  const id = await cohortOf(instructor);
  await learnerIn(id);
  const headings = async () => (await readPage(CohortPage, instructor, { params: { id } })).each('h2');
  expect(await headings()).toContain('Before the first day');
  await database().assignment.create({ data: { cohortId: id, kata: raft, due: '2020-01-01T09:00' } });
  expect(await headings()).not.toContain('Before the first day');
});

it('a filtered board passes its filter on to a learner’s page', async () => {
  const complete = await read(CohortPage, term, {}, '/?show=complete&sort=-met');
  expect(complete.each('tr')).toHaveLength(2);
  expect(complete.targetsOf('Ada')).toEqual([`${home}/learners/${ada.id}?show=complete&sort=-met`]);
});

it('an instructor sees who needs them, whose time ends first, and which rule to show', () => {
  expect(board.each('h3')).toEqual(['Asking for help 1', 'Stuck now 1', 'Not started 1', 'Not joined 1']);
  expect(board.text).toContain(
    'What to teach next still break it, tries to fix From Raft leader election, due Sun 25 Oct',
  );
  expect(board.each('li').filter((line) => /^(Ben|Cy|At most)/.test(line))).toEqual([
    'At most one leader per term2 of 3 still break it,2 tries to fix',
    'Ben3 min agoRaft: “Why?”',
    'Cy5 min agoRaft leader election: each of the last 4 tries broke “At most one leader per term”.',
    'CyRaft leader election, timed, 7 min added15:00 left More time',
    'BenRaft leader election, timed25:00 left More time',
  ]);
  expect(board.targetsOf('At most one leader per term')).toEqual([`${home}/rules/${raft}/${oneLeader}`]);
});

it('an instructor who works from memory cannot read a learner’s question', async () => {
  const colleague = await term.member('Gus', { role: 'instructor' });
  await someAttempt(database(), colleague.id, {
    mode: 'from_memory',
    limitSeconds: 7200,
    deadlineAt: new Date(Date.now() + 3_600_000),
  });
  expect((await selectSide(colleague, term.cohortId)).requests).toMatchObject([{ question: '…' }]);
});

it('a cohort’s page leads to its own reviews, subpages and exports', () => {
  expect(board.text).toContain('5 learners. Join code ABCD-EFGH is active. Invite people Post notice');
  expect(board.each('summary')).toEqual(['Join code', 'Members6', 'Instructors1']);
  expect(board.each('button')).toContain('Step down');
  expect(board.targetsOf('Review 1')).toEqual([`/reviews?cohort=${term.cohortId}`]);
  const paths = {
    Course: 'course',
    'Invite people': 'people',
    'Levels won': 'break-it',
    'Change history': 'changes',
    'Gradebook as Excel workbook': 'export/gradebook.xlsx',
    'Gradebook as CSV': 'export/gradebook.csv',
    'Gradebook for Canvas': 'export/gradebook-canvas.csv',
    'Gradebook for Moodle': 'export/gradebook-moodle.csv',
    'Gradebook for Brightspace': 'export/gradebook-brightspace.csv',
    'Attempts as CSV': 'export/attempts.csv',
    'Submissions as CSV': 'export/submissions.csv',
  };
  for (const [words, path] of Object.entries(paths)) expect(board.targetsOf(words)).toEqual([`${home}/${path}`]);
});

it('a new cohort shows its notice and the first steps, but no board', async () => {
  const fresh = await someTerm();
  await fresh.invite('Flo', '6');
  await database().cohort.update({
    where: { id: fresh.cohortId },
    data: { notice: 'Room 4.', noticeAt: minutesAgo(1) },
  });
  const page = await read(CohortPage, fresh);
  expect(page.each('li').slice(0, 5)).toEqual([
    'Done: Set a name and time zone Time zone: Europe/Berlin.',
    'Done: Set the course 2 assignments, 1 with dates.',
    expect.stringContaining('To do: Try it as a learner'),
    'Done: Invite people 1 person has a personal link. No one has joined.',
    expect.stringContaining('To do: Wait for the first submission No one has joined yet.'),
  ]);
  expect(page.text).toMatch(/Edit notice .*Room 4\./);
  expect(page.text).not.toMatch(/Who needs you|Export Gradebook|Review 0/);
});

it('an archived cohort’s pages say so, and show neither work nor a join code', async () => {
  const past = await someTerm();
  await past.member('Ada');
  await database().cohort.update({ where: { id: past.cohortId }, data: { archivedAt: minutesAgo(1) } });
  const page = await read(CohortPage, past);
  expect(page.text).toContain('This cohort is archived. Restore it');
  expect(page.each('h2')).toEqual(['Cohort']);
  expect(page.each('button')).toContain('Restore cohort');
  expect(page.text).not.toMatch(/Join code|Invite people|Gradebook/);
  for (const subpage of [WinsPage, CoursePage, IncidentsPage, PeoplePage, RulePage])
    expect((await read(subpage, past, rule)).text).toContain('This cohort is archived');
  expect((await read(CohortsPage, past)).each('td')).toEqual(['Instructor', 'Archived', '1']);
});

it('an instructor’s list leaves out a cohort in which they learn, and lets them add one', async () => {
  const colleague = await term.member('Hal', { role: 'instructor' });
  const { cohortId } = await someTerm();
  await database().membership.create({ data: { cohortId, accountId: colleague.id, role: 'learner' } });
  const own = await readThen(CohortsPage, colleague);
  expect(own.each('tbody')).toEqual(['Autumn Instructor ABCD-EFGH 5']);
  expect(own.targetsOf('Autumn')).toEqual([home]);
  expect(own.each('button')).toContain('Create cohort');
  const all = await readThen(CohortsPage, await someActor(true));
  expect(all.each('tr')).toContain('Autumn Operator ABCD-EFGH 5');
  expect(all.each('button')).toContain('Create cohort');
});

it('a rule’s page counts who fixed it, and lists the others with the most tries first', async () => {
  const note = { cohortId: term.cohortId, kata: raft, savedAt: minutesAgo(1) };
  await database().ruleNote.create({ data: { ...note, rule: 'term-never-falls', text: 'Compare terms.' } });
  await database().ruleNote.create({ data: { ...note, rule: oneLeader, text: 'Count votes.' } });
  const page = await read(RulePage, term, rule);
  expect(page.each('dl')).toContain('Learners who broke it 3 of 3 Fixed 1 Not fixed 2 Tries to fix 2 median');
  expect(page.text).toMatch(/1 try: 0 learners.*2 tries: 1 learner.*10 tries or more: 0 learners/);
  expect(page.text).toContain('out of 8 submissions It went wrong.');
  expect(page.each('tbody')).toContain('Cy 4of 4 Ben 1of 1');
  expect(page.targetsOf('Cy')).toEqual([`${home}/learners/${cy.id}`]);
  expect(page.targetsOf('Show in class F')).toEqual([`${home}/rules/${raft}/${oneLeader}/class`]);
  expect(page.targetsOf('Solutions')).toEqual([`/katas/${raft}/passed`]);
  expect(page.each('textarea')).toEqual(['Count votes.']);
  expect(page.targetsOf('A node’s term never decreases')).toEqual([`${home}/rules/${raft}/term-never-falls`]);
  const unbroken = await read(RulePage, term, { kata: raft, rule: 'leader-stays' });
  expect(unbroken.text).toContain('No one has broken this rule. 3 learners submitted');
  expect(unbroken.text).toContain('Note to learners none yet');
});

it('the class view begins without a name or the answer', async () => {
  const { text } = await read(ClassPage, term, rule);
  expect(text).toMatch(/At most one leader per term .*1 ?of \d/);
  expect(text).not.toMatch(/Ada|Ben|Cy|It went wrong/);
});

it('an instructor sees who has won each level, and how many at par', async () => {
  const level = levelSets.find(({ kata }) => kata === raft)!.levels[0]!;
  await keepWin(ada.id, raft, level.id, [...level.shortest]);
  await keepWin(cy.id, raft, level.id, [...level.shortest, 'one more']);
  const page = await read(WinsPage);
  expect(page.each('tr')).toContain(`1 ${level.title} ${level.shortest.length} 2 of 4 1`);
  expect(page.targetsOf(level.title)).toEqual([`/break-it/${raft}/1`]);
  expect(page.targetsOf('Ada')).toEqual([`${home}/learners/${ada.id}#wins`]);
});

it('the course adds up only the assignments that are set', async () => {
  const page = await read(CoursePage);
  expect(page.text).toContain('2 assignments, 25 points');
  expect(page.targetsOf('All incidents set')).toEqual([`${home}/incidents`]);
  expect(page.text).not.toMatch(/archived|Unsaved/);
});

it('the list of people counts learners who have joined, but no instructors', async () => {
  const page = await read(PeoplePage);
  expect(page.text).toContain('5 of 6 have joined. This site doesn’t send email.');
  expect(page.targetsOf('/join/ABCDEFGH')).toEqual(['/join/ABCDEFGH']);
  expect(page.targetsOf('CSV')).toEqual([`${home}/people/links.csv`]);
  expect(page.text).not.toContain('Sign-up is closed');
});

it('an instructor edits their own incident, but only under its cohort’s address', async () => {
  const other = await someTerm();
  const { id, slug } = await added({ cohort: other.cohortId, instructor: other.instructor });
  const list = await read(IncidentsPage, other);
  expect(list.each('tbody')[0]).toBe('The zanzibar outage 0 EditView');
  expect(list.targetsOf('Edit')).toEqual([`/cohorts/${other.cohortId}/incidents/${id}`]);
  expect(list.targetsOf('View')[0]).toBe(`/katas/outage-postmortem/${slug}`);
  const form = await read(OwnIncidentPage, other, { own: id });
  expect(form.text).toMatch(/Edit incident Withdraw .*For nine hours.*too slow.*Save incident/);
  await expect(read(OwnIncidentPage, { ...term, instructor: await someActor(true) }, { own: id })).rejects.toThrow(
    '404',
  );
});
