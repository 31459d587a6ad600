// @slow
/** Asks each query about every kind of member, so that none can forget who has left, was removed or does not share. */
import { beforeAll, describe, expect, it } from 'vitest';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { previewErasure } from '#domain/erasure/preview.ts';
import { canAsk, selectConversationAccess } from '#domain/work/access/conversations.ts';
import { seesAllWork, seesSomeWork } from '#domain/work/access/sharing.ts';
import { listConversations, listOpenRequests } from '#domain/work/conversation/conversations.ts';
import { selectAttemptNews } from '#domain/work/summary/attempt-news.ts';
import { listWaiting } from '#domain/work/writing/queue.ts';
import { listPlaces } from '#server/cohorts/cohort/agreement.ts';
import { lookUpJoinCode } from '#server/cohorts/cohort/join-code-lookup.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { listSharing, refusalToLead, selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import { listCohorts, selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { cohortBetween, instructsLearner } from '#server/cohorts/cohort/roles.ts';
import { listOffers } from '#server/cohorts/incident/for-learner.ts';
import { selectOptionalEdited, selectOptionalOwnKey, selectOptionalOwnReport } from '#server/cohorts/incident/own.ts';
import { lookUpInvitation } from '#server/cohorts/roster/look-up.ts';
import { listPeople } from '#server/cohorts/roster/queries.ts';
import { database } from '#server/database.ts';
import { listPeople as listAccounts } from '#server/people/account/people.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { selectOptionalPulse } from '#server/summaries/board/pulse.ts';
import { listAtWork, listBareRows, selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { selectOptionalLinks } from '#server/summaries/export/invitation-links.ts';
import { selectOptionalExport } from '#server/summaries/export/select-export.ts';
import { selectGradebook } from '#server/summaries/gradebook/select-gradebook.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { askAboutCopy } from '#server/work/attempt/requests.ts';
import { selectTeaching } from '#server/work/review/teaching.ts';
import { selectLearnerWork } from '#server/work/standing/testing/own-work.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { longAgo, someCast, whoOf, type Cast, type Name, type Person, type Question } from './testing/cast.ts';

const keepsWork = async (actor: { id: string }, id: string) =>
  (await seesSomeWork(asViewer(actor), id)) && !(await seesAllWork(asViewer(actor), id));

withServerDatabase();

const joinCode = newJoinCode();
const link = newJoinCode(personalLength);
let cast: Cast;
let cohort: string;
let incident: string;

beforeAll(async () => {
  cast = await someCast();
  cohort = cast.cohort;
  const invited = { name: 'invited', email: 'invited@example.test', code: link, invitedAt: longAgo };
  await database().cohort.update({ where: { id: cohort }, data: { joinCode, invitations: { create: invited } } });
  const own = { cohortId: cohort, title: 'Our outage', text: 'It broke.', key: 'A timeout.', createdAt: longAgo };
  incident = (await database().ownIncident.create({ data: own })).id;
});

const managers: Name[] = ['assistant', 'instructor', 'operator'];
const learners: Name[] = ['learner', 'private learner'];
const withRows: Name[] = ['graded leaver', ...learners];
const members: Name[] = ['assistant', 'instructor', 'learner', 'operator', 'private learner'];
const readers: Name[] = ['assistant', 'instructor', 'learner', 'operator'];
const leaders: Name[] = ['instructor', 'operator'];
const instructors: Name[] = ['assistant', 'instructor', 'other instructor'];
const allLearners: Name[] = ['learner', 'other learner', 'private learner'];

const namesIn = (rows: readonly { name: string }[]) => rows.map(({ name }) => name);
const ownersOf = (rows: readonly { accountId: string }[]) =>
  namesIn(cast.everyone.filter(({ id }) => rows.some(({ accountId }) => accountId === id)));

async function awaitsInstructor(one: Person): Promise<boolean> {
  const { work } = await selectLearnerWork(one);
  return work.some((item) => 'review' in item && item.review.kind === 'waiting' && item.review.for === 'instructor');
}

const hearsNotices: Question = async (one) => (await selectAttemptNews(asViewer(one), one.attempt))!.own!.cohorts;
const seesCode: Question = async (one) => (await listCohorts(one)).some((row) => row.joinCode === joinCode);
const readsKey: Question = (one) => selectOptionalOwnKey(one, `own-${incident}`, { earned: false });
const comparesCopy: Question = (one) => askAboutCopy(one, { attempt: cast.learner.attempt, source: '', prose: null });
const readsPrivate: Question = (one) => selectOptionalWriting(one, cast['private learner'].writing);
const isLastInstructor: Question = async ({ id }) => (await previewErasure(database(), id)).untaught;

const rules: [what: string, ask: Question, whileOpen: Name[], onceArchived: Name[]][] = [
  ['manage it', (one) => selectManagedCohort(one, cohort), managers, managers],
  ['lead it', async (one) => (await refusalToLead(one, cohort)) === null, leaders, leaders],
  ['see its members', (one) => selectOptionalCohort(one, cohort), managers, managers],
  ['see it listed', (one) => listCohorts(one, cohort), members, members],
  ['see its join code', seesCode, managers, managers],
  ['download its personal links', (one) => selectOptionalLinks(one, cohort, new Headers()), managers, managers],
  ['follow its changes', (one) => selectOptionalPulse(one, cohort), managers, managers],
  ['see its board', (one) => selectOptionalBoard(one, cohort), managers, []],
  ['see who is at work', (one) => listAtWork(one, cohort), managers, []],
  ['see its grades', (one) => selectGradebook(one, cohort), managers, []],
  ['read its incident', (one) => selectOptionalOwnReport(one, `own-${incident}`), members, managers],
  ['read its incident’s key', readsKey, managers, managers],
  ['find its incident’s fields', (one) => selectOptionalEdited(one, incident), managers, managers],
  ['see a learner’s shared work', (one) => seesAllWork(asViewer(one), cast.learner.id), managers, []],
  ['open a learner’s page', (one) => selectOptionalPlace(one, cohort, cast.learner.id), readers, []],
  [
    'read a learner’s conversations',
    (one) => selectConversationAccess(asViewer(one), cast.learner.submission),
    readers,
    ['learner'],
  ],
  ['read a private learner’s text', readsPrivate, ['assistant', 'instructor', 'private learner'], ['private learner']],
  ['compare a learner’s unsaved copy', comparesCopy, ['learner'], ['learner']],
  ['instruct a learner', (one) => instructsLearner(one, cast.learner.id), ['assistant', 'instructor'], []],
  ['count as teaching', async (one) => (await selectTeaching(one)).instructs, instructors, instructors],
  ['have texts to review', (one) => listWaiting(asViewer(one)), instructors, ['other instructor']],
  ['are a cohort’s last instructor', isLastInstructor, ['instructor', 'other instructor'], ['other instructor']],
  ['show its instructor their work', ({ id }) => seesAllWork(asViewer(cast.instructor), id), ['learner'], []],
  [
    'show its instructor their comments',
    (one) => selectConversationAccess(asViewer(cast.instructor), one.submission),
    ['instructor', 'learner'],
    ['instructor'],
  ],
  [
    'show an operator their work',
    ({ id }) => seesAllWork(asViewer(cast.operator), id),
    ['learner', 'other learner'],
    ['other learner'],
  ],
  ['have a learner’s page in it', ({ id }) => selectOptionalPlace(cast.operator, cohort, id), withRows, []],
  ['leave work with it', ({ id }) => keepsWork(cast.instructor, id), ['graded leaver'], []],
  ['see what a leaver left', (one) => keepsWork(one, cast['graded leaver'].id), managers, []],
  ['learn from its instructor', ({ id }) => instructsLearner(cast.instructor, id), learners, []],
  ['can ask for help', (one) => canAsk(asViewer(one)), ['learner', 'other learner'], ['other learner']],
  ['have a course', ({ id }) => listOwnCohorts(id), allLearners, ['other learner']],
  ['hear notices', hearsNotices, allLearners, ['other learner']],
  ['wait for an instructor’s review', awaitsInstructor, allLearners, ['other learner']],
];

describe('an open cohort', () => {
  for (const [what, ask, expected] of rules)
    it(`while a cohort is open, only the right people ${what}`, async () => {
      expect(await whoOf(cast, ask)).toEqual(expected);
    });

  it('a cohort’s lists hold its current learners, without removed accounts', async () => {
    expect(namesIn(await listBareRows((await selectOptionalCohort(cast.instructor, cohort))!))).toEqual(withRows);
    expect(ownersOf(await listAtWork(cast.instructor, cohort))).toEqual(learners);
    expect((await listWaiting(asViewer(cast.instructor))).map(({ writer }) => writer)).toEqual(learners);
    expect(await listCohorts(cast.instructor)).toMatchObject([{ role: 'instructor', learners: 2, archived: false }]);
    const file = await selectOptionalExport(cast.instructor, cohort, 'matrix.csv');
    const csv = await new Response(file!.body).text();
    expect(namesIn(cast.everyone.filter(({ email }) => csv.includes(email)))).toEqual(learners);
  });

  it('a cohort’s lists show work only for learners who share it', async () => {
    expect(namesIn(await listSharing((await selectManagedCohort(cast.instructor, cohort))!))).toEqual(['learner']);
    expect(ownersOf(await listOpenRequests(asViewer(cast.instructor), asCohort(cohort)))).toEqual(['learner']);
    expect((await selectOptionalBoard(cast.instructor, cohort))!.rows).toMatchObject([
      { name: 'graded leaver', atWork: false, work: { seenMs: null } },
      { name: 'learner', work: expect.anything() },
      { name: 'private learner', work: null },
    ]);
    const rows = [
      { name: 'graded leaver', left: true },
      { name: 'invited', ungraded: 'not joined' },
      { name: 'learner', accountId: cast.learner.id },
      { name: 'private learner', ungraded: 'not shared' },
    ];
    expect(await selectGradebook(cast.instructor, cohort)).toMatchObject({ gradebook: { rows } });
  });

  it.each([
    ['operator', 'learner', { shares: true, own: false, reads: true }, 1],
    ['operator', 'private learner', { shares: false, own: false, reads: false }, 0],
    ['instructor', 'private learner', { shares: false, own: false, reads: true }, 0],
    ['private learner', 'private learner', { shares: false, own: true, reads: true }, 0],
  ] as const)('the %s opens the %s’s page with %j', async (reader, owner, rights, conversations) => {
    const place = await selectOptionalPlace(cast[reader], cohort, cast[owner].id);
    expect(place).toMatchObject(rights);
    expect(await listConversations(asViewer(cast[reader]), place!.cohort.id, place!.id)).toHaveLength(conversations);
  });

  it('the lists of members keep removed accounts, and only People keeps a leaver with grades', async () => {
    const { members: listed } = (await selectOptionalCohort(cast.instructor, cohort))!;
    expect(listed).toMatchObject([
      { name: 'assistant', assistant: true, removed: false, shares: false },
      { name: 'instructor', assistant: false, removed: false, shares: false },
      { name: 'removed instructor', removed: true, shares: false },
      { name: 'learner', removed: false, shares: true },
      { name: 'private learner', removed: false, shares: false },
      { name: 'removed learner', removed: true, shares: true },
    ]);
    expect(namesIn(await listPeople(cohort))).toEqual([...namesIn(listed), 'graded leaver', 'invited'].toSorted());
  });

  it('a learner is told only of current instructors, before and after joining', async () => {
    const named = { instructors: ['assistant', 'instructor'] };
    expect(await lookUpJoinCode(cast['former learner'], joinCode)).toMatchObject(named);
    expect(await lookUpInvitation(link, cast['former instructor'], 'a visitor')).toMatchObject(named);
    expect(await listPlaces(cast.learner)).toMatchObject([named]);
  });

  it('an instructor who has left no longer appears as one', async () => {
    const former = cast['former instructor'];
    const found = await listAccounts(cast.operator, { find: former.email, most: 9 });
    expect(found).toMatchObject({ accounts: 10, removed: 2, rows: [{ role: 'Learner' }] });
    expect(await listPlaces(former)).toEqual([]);
    expect(await cohortBetween(database(), former.id, cast.learner.id)).toBeUndefined();
  });
});

describe('an archived cohort', () => {
  beforeAll(async () => {
    await database().cohort.update({ where: { id: cohort }, data: { archivedAt: longAgo } });
    return () => database().cohort.update({ where: { id: cohort }, data: { archivedAt: null } });
  });

  for (const [what, ask, , expected] of rules)
    it(`once a cohort is archived, only the right people ${what}`, async () => {
      expect(await whoOf(cast, ask)).toEqual(expected);
    });

  it('an archived cohort lists no work, offers no incident and admits nobody', async () => {
    const managed = (await selectManagedCohort(cast.instructor, cohort))!;
    expect(managed.archived).toBe(true);
    expect(await listSharing(managed)).toEqual([]);
    expect(await listOpenRequests(asViewer(cast.instructor), asCohort(cohort))).toEqual([]);
    expect(await selectOptionalPulse(cast.instructor, cohort)).toBe('archived');
    expect(await listOffers(cast.learner)).toEqual([]);
    expect(await whoOf(cast, (one) => lookUpJoinCode(one, joinCode))).toEqual([]);
    expect(await lookUpInvitation(link, null, 'a visitor')).toMatchObject({ kind: 'refused' });
  });
});
