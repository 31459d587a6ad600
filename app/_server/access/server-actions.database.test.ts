import { randomUUID } from 'node:crypto';
import { hash } from '@node-rs/argon2';
import { encode } from 'next-auth/jwt';
import { beforeAll, expect, it, vi } from 'vitest';
import { vignettes } from '../../../content/spotting/vignettes.ts';
import { someAttempt } from '../../../prisma/testing/attempt.ts';
import * as account from '../account/actions.ts';
import * as details from '../account/details-actions.ts';
import * as lostPassword from '../account/password-actions.ts';
import * as people from '../account/people-actions.ts';
import { endSessionByForm } from '../account/session-actions.ts';
import { openToken } from '../account/session-token.ts';
import * as assignment from '../assignment/actions.ts';
import * as attempt from '../attempt/actions.ts';
import * as cohort from '../cohort/actions.ts';
import { findAppointeeByEmail } from '../cohort/find-appointee.ts';
import { newJoinCode } from '../../../records/cohort/join-code.ts';
import { personalLength } from '../../../records/cohort/typed-code.ts';
import { database } from '../database.ts';
import * as extraTime from '../extra-time/actions.ts';
import * as publication from '../publication/actions.ts';
import * as record from '../record/actions.ts';
import * as review from '../review/actions.ts';
import * as roster from '../roster/actions.ts';
import * as invited from '../roster/join-actions.ts';
import * as spotting from '../spotting/actions.ts';
import * as submission from '../submission/actions.ts';
import { someActor, withServerDatabase } from '../testing/database.ts';
import { roles } from '../../../contract/access/roles.ts';
import type { Role, Row } from '../../../contract/access/roles.ts';
import { serverActions } from '../../../contract/access/server-actions.ts';
import type { Effect } from '../../../contract/access/server-actions.ts';

/** The cookie of the browser that asks. */
const browser = vi.hoisted(() => ({ cookie: null as string | null }));
vi.mock('next/cache', () => ({ refresh: () => undefined }));
vi.mock('next/headers', () => ({
  headers: async () => new Headers(),
  cookies: async () => ({
    get: () => (browser.cookie === null ? undefined : { value: browser.cookie }),
    set: () => undefined,
  }),
}));

withServerDatabase();

const secret = 'a secret of these tests';
const password = 'correct horse battery staple';
const incident = 'github-2018-10-21';
const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
let passwordHash = '';
beforeAll(async () => {
  process.env['NEXTAUTH_SECRET'] = secret;
  passwordHash = await hash(password, { memoryCost: 1024, timeCost: 1, parallelism: 1 });
});

/** What there is to act on, all of it the owner's. */
interface Scene {
  owner: string;
  cohort: string;
  joinCode: string;
  /** Open, with a clock. */
  attempt: string;
  /** Explanations: one that waits for its review, and one that was returned. */
  waiting: string;
  returned: string;
  /** Token of a record of completion. */
  record: string;
  /** Id of an invitation to the cohort, and the code in its link. */
  invitation: string;
  code: string;
}

/** A scene of its own for every call, with the role's session in the browser. */
async function someScene(role: Role): Promise<Scene> {
  const ids = { owner: randomUUID(), classmate: randomUUID(), instructor: randomUUID(), stranger: randomUUID(), operator: randomUUID() }; // prettier-ignore
  const cohorts = { own: randomUUID(), other: randomUUID() };
  const joinCode = cohorts.own.slice(0, 8).toUpperCase();
  const sharesSince = role === 'unagreed' ? null : new Date();
  const [waiting, returned, token] = [randomUUID(), randomUUID(), randomUUID()];
  const [invitation, code] = [randomUUID(), newJoinCode(personalLength)];
  const written = { accountId: ids.owner, kind: 'explanation' as const, words: 16, complete: true, createdAt: new Date() }; // prettier-ignore
  const text = new TextEncoder().encode(JSON.stringify({ sentence }));
  const judged = { reviewerId: ids.instructor, selfAssessed: false, outcome: 'returned', marks: {}, remarks: [], reasons: 'Say why.' } as const; // prettier-ignore
  // One transaction: a scene is made some two hundred times.
  await database().$transaction([
    database().account.createMany({
      data: Object.entries(ids).map(([name, id]) => ({ id, name, email: `${id}@example.test`, passwordHash, operator: name === 'operator' })), // prettier-ignore
    }),
    database().cohort.createMany({
      data: [
        { id: cohorts.own, name: 'Own', joinCode },
        { id: cohorts.other, name: 'Other', joinCode: cohorts.other.slice(0, 8).toUpperCase() },
      ],
    }),
    database().membership.createMany({
      data: [
        { cohortId: cohorts.own, accountId: ids.owner, role: 'learner', sharesSince },
        { cohortId: cohorts.own, accountId: ids.classmate, role: 'learner', sharesSince },
        { cohortId: cohorts.own, accountId: ids.instructor, role: 'instructor' },
        { cohortId: cohorts.other, accountId: ids.stranger, role: 'instructor' },
      ],
    }),
    database().invitation.create({
      data: { id: invitation, code, cohortId: cohorts.own, email: `${invitation}@example.test`, name: 'Invited', invitedAt: new Date() }, // prettier-ignore
    }),
    database().writing.createMany({
      data: [
        { id: waiting, kata: 'raft-election', text, ...written },
        { id: returned, kata: 'logical-clocks', text, ...written },
      ],
    }),
    database().review.create({ data: { writingId: returned, createdAt: new Date(), ...judged } }),
    database().completionRecord.create({
      data: { accountId: ids.owner, token, name: 'Owner', evidence: {}, issuedAt: new Date() },
    }),
  ]);
  const clock = { mode: 'timed', startedAt: new Date(), limitSeconds: 1200, deadlineAt: new Date(Date.now() + 1_200_000) } as const; // prettier-ignore
  const { id } = await someAttempt(database(), ids.owner, clock);
  const asking = role === 'signed out' ? null : ids[role === 'unagreed' ? 'instructor' : role];
  browser.cookie = asking && (await encode({ token: { sub: asking, version: 1 }, secret }));
  return {
    owner: ids.owner,
    cohort: cohorts.own,
    joinCode,
    attempt: id,
    waiting,
    returned,
    record: token,
    invitation,
    code,
  };
}

function form(fields: Record<string, string | File>): FormData {
  const data = new FormData();
  for (const [name, value] of Object.entries(fields)) data.set(name, value);
  return data;
}

const solution = { kata: 'logical-clocks', language: 'typescript', source: 'export class Process {}' } as const;
const idle = { kind: 'idle' } as const;
const somebodyNew = () => ({ name: 'Somebody', email: `${randomUUID()}@example.test`, password });
const allMet = { 'one-vote': 'met', durable: 'met', majority: 'met' };
const [vignette] = vignettes;

const calls: Record<keyof typeof serverActions, (scene: Scene) => Promise<unknown>> = {
  'account/signUp': () => account.signUp(idle, form(somebodyNew())),
  'account/setUp': () => account.setUp(idle, form({ ...somebodyNew(), token: 'a guess' })),
  'account/signOutEverywhere': () => account.signOutEverywhere(idle, form({})),
  async 'account/endSessionByForm'() {
    const token = browser.cookie && (await openToken(browser.cookie, secret));
    const other = { id: randomUUID(), accountId: token ? token.accountId : (await someActor()).id };
    await database().session.create({ data: other });
    return endSessionByForm(idle, form({ session: other.id }));
  },
  'account/changeNameByForm': () => details.changeNameByForm(idle, form({ name: 'Somebody Else' })),
  'account/changeEmailByForm': () => details.changeEmailByForm(idle, form({ email: somebodyNew().email, current: password })), // prettier-ignore
  'account/changePassword': () => account.changePassword(idle, form({ current: password, password: `${password} again` })), // prettier-ignore
  'account/requestPasswordByForm': ({ owner }) => lostPassword.requestPasswordByForm(idle, form({ email: `${owner}@example.test` })), // prettier-ignore
  'account/setPasswordByLink': () => lostPassword.setPasswordByLink(idle, form({ token: 'a guess', password })),
  'account/makePasswordLinkByForm': ({ owner }) => people.makePasswordLinkByForm(idle, form({ accountId: owner })),
  'account/removeAccount': ({ owner }) => people.removeAccount(idle, form({ accountId: owner })),
  async 'account/restoreAccountByForm'({ owner }) {
    await database().account.update({ where: { id: owner }, data: { removedAt: new Date() } });
    return people.restoreAccountByForm(idle, form({ accountId: owner }));
  },
  'account/makeOperatorByForm': ({ owner }) => people.makeOperatorByForm(idle, form({ accountId: owner })),
  async 'account/dismissOperatorByForm'({ owner }) {
    await database().account.update({ where: { id: owner }, data: { operator: true } });
    return people.dismissOperatorByForm(idle, form({ accountId: owner }));
  },
  'attempt/startAttempt': () => attempt.startAttempt({ kata: 'raft-election', mode: 'practice' }),
  'attempt/postStart': () => attempt.postStart(null, form({ kata: 'raft-election', mode: 'practice' })),
  'attempt/endAttempt': ({ attempt: id }) => attempt.endAttempt({ attempt: id, as: 'abandoned' }),
  'attempt/openHint': ({ attempt: id }) => attempt.openHint({ attempt: id, hint: 1 }),
  'attempt/compareCopy': ({ attempt: id }) => attempt.compareCopy({ attempt: id, source: 'a copy', prose: null }),
  'attempt/grantMinutes': ({ attempt: id }) => attempt.grantMinutes({ attempt: id, minutes: 5 }),
  'submission/submitSolution': () => submission.submitSolution(solution),
  'submission/requestRun': () => submission.requestRun(solution),
  'review/submitExplanation': () => review.submitExplanation({ kata: 'idempotent-payments', sentence, revision: 0 }),
  'review/submitRevision': ({ returned }) => review.submitRevision({ writing: returned, prose: { sentence: `Today, ${sentence}` }, revision: 0 }), // prettier-ignore
  'review/submitReview': ({ waiting }) => review.submitReview({ writing: waiting, outcome: 'accepted', marks: allMet, remarks: [], reasons: '', seen: null, revision: 0 }), // prettier-ignore
  'review/submitSelfAssessment': ({ waiting }) => review.submitSelfAssessment({ writing: waiting, marks: allMet, revision: 0 }), // prettier-ignore
  'spotting/submitSpotting': () => spotting.submitSpotting({ vignette: vignette!.id, picked: vignette!.concepts }),
  'publication/checkQuotation': () => publication.checkQuotation({ incident, quotation: 'A line of the report.' }),
  async 'publication/undoPublication'() {
    const { id: step } = await database().publisherTextUndo.create({ data: { incident } });
    return publication.undoPublication({ incident, step });
  },
  async 'publication/removePublication'() {
    const stored = { text: new Uint8Array([32]), importedAt: new Date() };
    await database().publisherText.upsert({ where: { incident }, create: { incident, ...stored }, update: stored });
    return publication.removePublication({ incident });
  },
  'record/makeOwnRecord': () => record.makeOwnRecord(),
  'record/withdrawOwnRecord': ({ record: token }) => record.withdrawOwnRecord(token),
  'cohort/makeCohortByForm': () => cohort.makeCohortByForm(idle, form({ name: 'New' })),
  'cohort/joinCohortByForm': ({ joinCode }) => cohort.joinCohortByForm(idle, form({ code: joinCode })),
  'cohort/leaveCohortByForm': ({ cohort: id }) => cohort.leaveCohortByForm(idle, form({ cohort: id })),
  'cohort/answerSharingByForm': ({ cohort: id }) => cohort.answerSharingByForm(idle, form({ cohort: id, shares: 'yes' })), // prettier-ignore
  'cohort/appointInstructorByForm': ({ cohort: id, owner }) => cohort.appointInstructorByForm(idle, form({ cohort: id, email: `${owner}@example.test` })), // prettier-ignore
  'cohort/renameCohortByForm': ({ cohort: id }) =>
    cohort.renameCohortByForm(idle, form({ cohort: id, name: 'Spring' })),
  'cohort/replaceJoinCodeByForm': ({ cohort: id }) => cohort.replaceJoinCodeByForm(idle, form({ cohort: id })),
  'cohort/findAppointeeByEmail': ({ cohort, owner }) => findAppointeeByEmail({ cohort, email: `${owner}@example.test` }), // prettier-ignore
  'cohort/dismissMemberByForm': ({ cohort: id, owner }) => cohort.dismissMemberByForm(idle, form({ cohort: id, account: owner })), // prettier-ignore
  async 'cohort/stepDownByForm'({ cohort: id }) {
    const { id: accountId } = await someActor();
    await database().membership.create({ data: { cohortId: id, accountId, role: 'instructor' } });
    return cohort.stepDownByForm(idle, form({ cohort: id }));
  },
  'cohort/archiveCohortByForm': ({ cohort: id }) =>
    cohort.archiveCohortByForm(idle, form({ cohort: id, archived: 'yes' })),
  'roster/readRoster': ({ cohort: id }) => roster.readRoster(form({ cohort: id, what: 'new@example.test' })),
  'roster/inviteRoster': ({ cohort: id }) => roster.inviteRoster({ cohort: id, rows: [{ row: 1, name: 'New', email: 'new@example.test' }], gone: [] }), // prettier-ignore
  'roster/correctInvitationByForm': ({ invitation }) => roster.correctInvitationByForm(idle, form({ invitation, name: 'Grace', email: `${randomUUID()}@example.test` })), // prettier-ignore
  'roster/replaceLinkByForm': ({ invitation }) => roster.replaceLinkByForm(idle, form({ invitation })),
  'roster/removeInvitationByForm': ({ invitation }) => roster.removeInvitationByForm(idle, form({ invitation })),
  'roster/signUpByLink': ({ code }) => invited.signUpByLink(idle, form({ ...somebodyNew(), token: code })),
  'roster/joinByLink': ({ code }) => invited.joinByLink(idle, form({ token: code })),
  'assignment/setDatesByForm': ({ cohort: id }) => assignment.setDatesByForm(idle, form({ cohort: id, seen: JSON.stringify({ zone: 'UTC', katas: {} }), zone: 'Asia/Taipei' })), // prettier-ignore
  'extra-time/setExtraTimeByForm': ({ cohort: id, owner }) => extraTime.setExtraTimeByForm(idle, form({ cohort: id, account: owner, percent: '25', minutes: '' })), // prettier-ignore
};

const refusals = ['refused', 'signed-out', 'later'];

/** Actions answer with a value, with a sentence where they refuse, or by leading to another page, which Next has them throw. */
async function effectOf(call: Promise<unknown>): Promise<Effect> {
  try {
    const answer = await call;
    if (typeof answer === 'string') return 'refused';
    return refusals.includes((answer as { kind: string }).kind) ? 'refused' : 'done';
  } catch (error) {
    const { digest } = error as { digest?: string };
    if (!digest?.startsWith('NEXT_REDIRECT')) throw error;
    return digest.includes(';/sign-in') ? 'sign-in' : 'done';
  }
}

const names = Object.keys(serverActions) as (keyof typeof serverActions)[];

it.each(names)('%s does for each role what the table says', async (name) => {
  const found: string[] = [];
  for (const role of roles) {
    const scene = await someScene(role);
    found.push(`${role}: ${await effectOf(calls[name](scene))}`);
  }
  expect(found).toEqual(roles.map((role, column) => `${role}: ${serverActions[name][column]}`));
});

/** Those who teach or operate act on somebody else's place or work with these; learners are refused. Reading, looking up and joining change nobody else. */
const acts = names.filter((name) => {
  const [, owner, classmate, instructor, , operator]: Row<Effect> = serverActions[name];
  const forLearners = owner === 'done' || classmate === 'done';
  return !forLearners && (instructor === 'done' || operator === 'done');
});
const changesNobodyElse: readonly string[] = ['cohort/findAppointeeByEmail', 'cohort/joinCohortByForm', 'roster/readRoster', 'roster/joinByLink']; // prettier-ignore

it.each(acts.filter((name) => !changesNobodyElse.includes(name)))('%s is in the log of changes', async (name) => {
  const role = (serverActions[name] as Row<Effect>)[3] === 'done' ? 'instructor' : 'operator';
  const scene = await someScene(role);
  const before = await database().change.count();
  expect(await effectOf(calls[name](scene))).toBe('done');
  expect(await database().change.count()).toBe(before + 1);
});

it('lets those who are invited make an account while nobody else may', async () => {
  vi.stubEnv('SIGN_UP', 'closed');
  const scene = await someScene('signed out');
  expect(await effectOf(calls['account/signUp'](scene))).toBe('refused');
  expect(await effectOf(calls['roster/signUpByLink'](scene))).toBe('done');
  vi.unstubAllEnvs();
});
