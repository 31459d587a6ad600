/** The ways in which a row could leave a gradebook, or lose its owner's name, unnoticed. */
import { beforeEach, expect, it } from 'vitest';
import { changeEmail } from '#domain/account/change-email.ts';
import { restoreAccount } from '#domain/account/restore-account.ts';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { seesAllWork } from '#domain/work/access/sharing.ts';
import { database } from '#server/database.ts';
import { erase } from '#server/people/erasure/testing/erasing.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { selectGradebook } from '#server/summaries/gradebook/select-gradebook.ts';
import { etcd, pass, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalCohortChanges } from '../change/queries.ts';
import { matchLearners } from '../roster/match-learner.ts';
import { answerSharing, listPlaces, selectOptionalQuestion } from './agreement.ts';
import { selectOptionalPlace } from './learner-place.ts';
import { appointInstructor, dismissMember, findAppointee, joinCohort, leaveCohort, stepDown } from './members.ts';

withServerDatabase();

let term: Awaited<ReturnType<typeof someTerm>>;
let id: string;
/** She shares her work on the earlier terms, and has earned 5 points. */
let ada: Actor;

beforeEach(async () => {
  term = await someTerm();
  id = term.cohortId;
  ada = await term.member('Ada', { gradesStaySince: null });
  await pass(ada, etcd, '2020-10-01');
});

const kept = { left: true, grades: [{ points: 0 }, { points: 5 }] };

async function rows() {
  const found = await selectGradebook(term.instructor, id);
  if (found.kind === 'refused') throw new Error(found.message);
  return found.gradebook.rows;
}

const log = async () => (await selectOptionalCohortChanges(term.instructor, id))!.page.changes.toReversed();
const logged = async () => (await log()).map(({ kind }) => kind);

async function agreeAndLeave(): Promise<void> {
  await answerSharing(ada, id, true);
  await leaveCohort(ada, id);
}

async function rejoinTwiceAtOnce(): Promise<void> {
  const { joinCode } = await database().cohort.update({ where: { id }, data: { joinCode: newJoinCode() } });
  await Promise.all([joinCohort(ada, joinCode), joinCohort(ada, joinCode)]);
}

it('a member who declines the new terms is asked once, goes on sharing, and leaves with their grades', async () => {
  expect(await selectOptionalQuestion(ada)).toEqual({ id, name: 'Autumn', shares: true });
  await answerSharing(ada, id, false);
  expect(await selectOptionalQuestion(ada)).toBeNull();
  expect(await seesAllWork(asViewer(term.instructor), ada.id)).toBe(true);
  await leaveCohort(ada, id);
  expect(await rows()).toEqual([]);
  expect(await selectOptionalPlace(term.instructor, id, ada.id)).toBeNull();
});

it('a member who accepts later keeps their row when they are dismissed', async () => {
  await answerSharing(ada, id, false);
  await answerSharing(ada, id, true);
  expect(await listPlaces(ada)).toMatchObject([{ kind: 'shares', since: new Date('2020-01-01'), gradesStay: true }]);
  await dismissMember(term.instructor, id, ada.id);
  expect(await rows()).toMatchObject([kept]);
  expect(await listPlaces(ada)).toMatchObject([{ kind: 'left', gradesStay: true }]);
});

it('the log shows each leaving and rejoining once, and rejoining accepts the new terms', async () => {
  await Promise.all([leaveCohort(ada, id), leaveCohort(ada, id)]);
  await rejoinTwiceAtOnce();
  await leaveCohort(ada, id);
  expect(await logged()).toEqual(['learner-left', 'learner-rejoined', 'learner-left']);
  expect(await rows()).toMatchObject([kept]);
});

it('an appointment warns of a former learner’s grades, which return if they rejoin as a learner', async () => {
  await agreeAndLeave();
  expect(await findAppointee(term.instructor, id, ada.email)).toMatchObject({ appointee: { learnsHere: true } });
  await appointInstructor(term.instructor, id, ada.email);
  await stepDown(ada, id);
  expect(await rows()).toEqual([]);
  await rejoinTwiceAtOnce();
  await leaveCohort(ada, id);
  expect(await rows()).toMatchObject([kept]);
});

it('an instructor can match a learner who left and changed their address, and the row then keeps the roster’s', async () => {
  await term.invite('Ada Lovelace', '007');
  await agreeAndLeave();
  await changeEmail(database(), ada.id, 'nobody@example.test');
  const row = await database().invitation.findFirstOrThrow({ where: { cohortId: id } });
  await matchLearners(term.instructor.id, row.cohortId, [{ invitation: row.id, learner: ada.id }]);
  await changeEmail(database(), ada.id, 'nobody-else@example.test');
  expect(await rows()).toMatchObject([{ ...kept, studentId: '007', email: row.email }]);
  expect(await logged()).toEqual(['learner-left', 'learner-changed-email', 'invitation-matched']);
});

it('the cohort’s log shows that an operator removed and restored a learner’s account', async () => {
  await agreeAndLeave();
  await removeAndEndSessions(database(), ada.id, null);
  await restoreAccount(database(), ada.id, null);
  expect(await logged()).toEqual(['learner-left', 'account-removed', 'account-restored']);
  expect(await rows()).toMatchObject([kept]);
});

it('erasure takes a former learner’s grades, work and name, and the cohort’s log says so', async () => {
  await agreeAndLeave();
  expect(await erase(ada)).toEqual({ kind: 'erased' });
  expect(await rows()).toEqual([]);
  expect(await database().submission.count({ where: { accountId: ada.id } })).toBe(0);
  const about = { name: erasedName, email: null };
  expect(await log()).toMatchObject([
    { kind: 'learner-left', by: erasedName, about },
    { kind: 'account-erased', about },
  ]);
});
