/** How to call each server action in a scene. */
import { randomUUID } from 'node:crypto';
import { someAnalysis } from '#content/katas/outage-postmortem/testing/some-analysis.ts';
import { stories } from '#content/spotting/stories/stories.ts';
import type { serverActions } from '#contract/access/server-actions.ts';
import { idle, type FormState } from '#contract/site/form-state.ts';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { storeRegrade } from '#domain/work/regrade/testing/store-regrade.ts';
import { makeConfirmationLink } from '#domain/mail/confirmation.ts';
import { somePlatform } from '#domain/platform/testing/some-platform.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import * as assignment from '#server/cohorts/assignment/actions.ts';
import * as cohort from '#server/cohorts/cohort/actions.ts';
import { findAppointeeByEmail } from '#server/cohorts/cohort/actions.ts';
import { makeCohortByForm } from '#server/cohorts/new-cohort/actions.ts';
import * as extraTime from '#server/cohorts/extra-time/actions.ts';
import * as incidents from '#server/cohorts/incident/actions.ts';
import * as katas from '#server/cohorts/kata/actions.ts';
import * as regrade from '#server/cohorts/regrade/actions.ts';
import * as linkedCohort from '#server/cohorts/linked/actions.ts';
import * as roster from '#server/cohorts/roster/actions.ts';
import * as invited from '#server/cohorts/roster/join-actions.ts';
import { database } from '#server/database.ts';
import * as lti from '#server/entrances/lti/actions.ts';
import * as account from '#server/people/account/actions.ts';
import { endSessionByForm } from '#server/people/account/actions.ts';
import * as details from '#server/people/account/details-actions.ts';
import * as lostPassword from '#server/people/account/password-actions.ts';
import * as people from '#server/people/account/people-actions.ts';
import * as erasure from '#server/people/erasure/actions.ts';
import { requestedErasure } from '#server/people/erasure/testing/calls.ts';
import * as mail from '#server/people/mail/actions.ts';
import * as platform from '#server/people/platform/actions.ts';
import * as signOn from '#server/people/sign-on/actions.ts';
import * as tokens from '#server/people/token/actions.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import { listOwnTokens } from '#server/people/token/tokens.ts';
import { openToken } from '#server/requests/session/session-token.ts';
import * as adjustment from '#server/summaries/adjustment/actions.ts';
import { typedFor } from '#server/summaries/adjustment/testing/adjusting.ts';
import * as gradebook from '#server/summaries/gradebook/actions.ts';
import * as record from '#server/summaries/record/actions.ts';
import * as sentGrades from '#server/summaries/sent-grades/actions.ts';
import { someActor } from '#server/testing/database.ts';
import * as announcement from '#server/work/announcement/actions.ts';
import * as attempt from '#server/work/attempt/actions.ts';
import * as conversation from '#server/work/conversation/actions.ts';
import { someRequest } from '#server/work/conversation/testing/request.ts';
import * as publication from '#server/work/publication/actions.ts';
import * as review from '#server/work/review/actions.ts';
import * as spotting from '#server/work/spotting/actions.ts';
import * as submission from '#server/work/submission/actions.ts';
import * as writing from '#server/work/writing/actions.ts';
import { examCalls } from './exam-calls.ts';
import { password, secret, sentence, type Scene } from './scene.ts';

function form(fields: Record<string, string | File>): FormData {
  const data = new FormData();
  for (const [name, value] of Object.entries(fields)) data.set(name, value);
  return data;
}

const post = (action: (state: FormState, data: FormData) => Promise<FormState>, fields: Record<string, string>) =>
  action(idle, form(fields));

const incident = 'github-2018-10-21';
const ownIncident = { title: 'Our outage', url: '', text: 'The queue stalled.', key: 'A slow detector.' };
const solution = { kata: 'logical-clocks', language: 'typescript', source: 'export class Process {}' } as const;
const somebodyNew = () => ({ name: 'Somebody', email: `${randomUUID()}@example.test`, password });
const allMet = { 'one-vote': 'met', durable: 'met', majority: 'met' };
const remarks = [{ line: 'one-vote', text: 'Well put.' }];
const acceptance = { marks: allMet, remarks, reasons: '', seen: null, revision: 0 };
const [story] = stories;

/** A scene may serve several calls, and a cohort's katas need different names. */
const someOwnKata = async ({ cohort: id }: Scene) => ({
  cohort: id,
  kata: await addOwnKata(database(), id, zebraFolder({ slug: `zebras-${randomUUID().slice(0, 8)}` })),
});

const guessed = { launch: randomUUID(), cohort: randomUUID(), ...somebodyNew() };
const linked = (scene: Scene) => somePlatform(database(), scene.cohort, scene.owner);
const url = 'http://127.0.0.1:1';
const moodle = {
  name: 'Moodle',
  origins: url,
  issuer: url,
  deployments: '1',
  authorisationUrl: url,
  tokenUrl: url,
  keysUrl: url,
  audience: '',
};

/** One valid call per action. */
export const calls: Record<keyof typeof serverActions, (scene: Scene) => Promise<unknown>> = {
  ...examCalls,
  'account/signUp': () => post(account.signUp, somebodyNew()),
  'account/setUp': () => post(account.setUp, { ...somebodyNew(), token: 'a guess' }),
  'account/signOutEverywhere': () => post(account.signOutEverywhere, {}),
  async 'account/endSessionByForm'({ cookie }) {
    const token = cookie && (await openToken(cookie, secret));
    const other = { id: randomUUID(), accountId: token ? token.accountId : (await someActor()).id };
    await database().session.create({ data: other });
    return post(endSessionByForm, { session: other.id });
  },
  'account/changeNameByForm': () => post(details.changeNameByForm, { name: 'Somebody Else' }),
  'account/changeEmailByForm': () => post(details.changeEmailByForm, { email: somebodyNew().email, current: password }),
  'account/changePassword': () => post(account.changePassword, { current: password, password: `${password} again` }),
  'account/requestPasswordByForm': ({ owner }) =>
    post(lostPassword.requestPasswordByForm, { email: `${owner}@example.test` }),
  'account/setPasswordByLink': () => post(lostPassword.setPasswordByLink, { token: 'a guess', password }),
  'account/makePasswordLinkByForm': ({ owner }) => post(people.makePasswordLinkByForm, { accountId: owner }),
  'account/removeAccount': ({ owner }) => post(people.removeAccount, { accountId: owner }),
  async 'account/restoreAccountByForm'({ owner }) {
    await database().account.update({ where: { id: owner }, data: { removedAt: new Date() } });
    return post(people.restoreAccountByForm, { accountId: owner });
  },
  'account/makeOperatorByForm': ({ owner }) => post(people.makeOperatorByForm, { accountId: owner }),
  async 'account/dismissOperatorByForm'({ owner }) {
    await database().account.update({ where: { id: owner }, data: { operator: true } });
    return post(people.dismissOperatorByForm, { accountId: owner });
  },
  'sign-on/signUpBySignOn': () => post(signOn.signUpBySignOn, { arrival: 'a guess' }),
  'sign-on/linkSignOn': ({ owner }) =>
    post(signOn.linkSignOn, { arrival: 'a guess', email: `${owner}@example.test`, password }),
  'sign-on/unlinkSignOn': () => post(signOn.unlinkSignOn, { current: password }),
  'roster/signOnByLink': () => post(invited.signOnByLink, { arrival: 'a guess', token: 'a guess' }),
  'lti/signUpByLaunch': () => post(lti.signUpByLaunch, guessed),
  'lti/linkAccountByLaunch': () => post(lti.linkAccountByLaunch, guessed),
  'lti/joinByLaunch': () => post(lti.joinByLaunch, guessed),
  'lti/makeCohortByLaunch': () => post(lti.makeCohortByLaunch, guessed),
  'lti/pickCohortByLaunch': () => post(lti.pickCohortByLaunch, guessed),
  'lti/chooseByLaunch': () => post(lti.chooseByLaunch, guessed),
  'platform/addPlatformByForm': () => post(platform.addPlatformByForm, moodle),
  'platform/savePlatformByForm': async (scene) =>
    post(platform.savePlatformByForm, { ...(await linked(scene)), ...moodle, clientId: randomUUID() }),
  'platform/unlinkPersonByForm': async (scene) =>
    post(platform.unlinkPersonByForm, { ...(await linked(scene)), email: `${scene.owner}@example.test` }),
  'platform/removePlatformByForm': async (scene) => post(platform.removePlatformByForm, await linked(scene)),
  'sent-grades/resendGradesByForm': async (scene) => post(sentGrades.resendGradesByForm, await linked(scene)),
  'sent-grades/sendZerosByForm': async (scene) => post(sentGrades.sendZerosByForm, await linked(scene)),
  'sent-grades/withdrawZerosByForm': async (scene) => post(sentGrades.withdrawZerosByForm, await linked(scene)),
  'linked/closeWaysInByForm': async ({ cohort }) => {
    await database().cohort.update({ where: { id: cohort }, data: { keepsWaysIn: true } });
    return post(linkedCohort.closeWaysInByForm, { cohort });
  },
  'linked/answerStaffByForm': async ({ cohort }) => {
    const { id: account } = await database().account.create({
      data: { name: 'Tutor', email: somebodyNew().email, staffRequests: { create: { cohortId: cohort } } },
    });
    return post(linkedCohort.answerStaffByForm, { cohort, account, confirms: 'yes' });
  },
  'linked/admitLearnerByForm': ({ cohort, owner }) =>
    post(linkedCohort.admitLearnerByForm, { cohort, account: owner, assignment: 'raft-election' }),
  'linked/markOffPlatformByForm': ({ cohort, owner }) =>
    post(linkedCohort.markOffPlatformByForm, { cohort, account: owner }),
  'sent-grades/unlinkCourseByForm': async (scene) => post(sentGrades.unlinkCourseByForm, await linked(scene)),
  'mail/requestConfirmationByForm': () => post(mail.requestConfirmationByForm, {}),
  async 'mail/confirmAddressByForm'({ owner }) {
    const sent = { accountId: owner, email: `${owner}@example.test`, createdAt: new Date(), dueAt: new Date() };
    const { id } = await database().mail.create({ data: { kind: 'confirmation', ...sent } });
    return post(mail.confirmAddressByForm, { token: await makeConfirmationLink(database(), id) });
  },
  'mail/setNoticesByForm': () => post(mail.setNoticesByForm, { notices: 'off' }),
  'mail/sendTestByForm': () => post(mail.sendTestByForm, {}),
  'erasure/askForErasureByForm': () => post(erasure.askForErasureByForm, { current: password }),
  'erasure/withdrawErasureByForm': async ({ owner }) =>
    post(erasure.withdrawErasureByForm, await requestedErasure(owner)),
  'erasure/declineErasureByForm': async ({ owner }) =>
    post(erasure.declineErasureByForm, { ...(await requestedErasure(owner)), reason: 'An appeal is open.' }),
  'erasure/eraseAccountByForm': async ({ owner }) => post(erasure.eraseAccountByForm, await requestedErasure(owner)),
  'attempt/startAttempt': () => attempt.startAttempt({ kata: 'raft-election', mode: 'practice' }),
  'attempt/postStart': () => attempt.postStart(null, form({ kata: 'raft-election', mode: 'practice' })),
  'attempt/endAttempt': ({ attempt: id }) => attempt.endAttempt({ attempt: id, as: 'abandoned' }),
  'attempt/openHint': ({ attempt: id }) => attempt.openHint({ attempt: id, hint: 1 }),
  'attempt/compareCopy': ({ attempt: id }) => attempt.compareCopy({ attempt: id, source: 'a copy', prose: null }),
  'attempt/grantMinutes': ({ attempt: id }) => attempt.grantMinutes({ attempt: id, minutes: 5 }),
  'token/createTokenByForm': () =>
    post(tokens.createTokenByForm, { name: 'Laptop', scope: 'read', days: '30', current: password }),
  async 'token/revokeTokenByForm'({ owner }) {
    await someToken(database(), { id: owner }, 'read');
    return post(tokens.revokeTokenByForm, { id: (await listOwnTokens(owner))[0]!.id });
  },
  'submission/submitSolution': () => submission.submitSolution(solution),
  'submission/requestRun': () => submission.requestRun(solution),
  async 'conversation/sendComment'(scene) {
    const { submission } = await someRequest(scene);
    return conversation.sendComment({
      submission,
      cohort: scene.cohort,
      place: { kind: 'line', line: 1 },
      text: 'So?',
    });
  },
  'conversation/endWait': async (scene) => conversation.endWait(await someRequest(scene)),
  'conversation/noteSeen': async (scene) => conversation.noteSeen(await someRequest(scene)),
  'writing/submitExplanation': () => writing.submitExplanation({ kata: 'idempotent-payments', sentence, revision: 0 }),
  async 'writing/checkAnswer'({ owner }) {
    // The key is open only if the incident earns no points.
    await database().cohort.updateMany({
      where: { memberships: { some: { accountId: owner } } },
      data: { incidents: ['aws-2021-12-07', 'etcd-2022-04'] },
    });
    const where = { accountId: owner, kata: 'outage-postmortem', incident, mode: 'practice' } as const;
    const practice = (await database().attempt.findFirst({ where })) ?? (await someAttempt(database(), owner, where));
    return writing.checkAnswer({ attempt: practice.id, question: 0, analysis: someAnalysis(incident) });
  },
  'writing/submitRevision': ({ returned }) =>
    writing.submitRevision({ writing: returned, prose: { sentence: `Today, ${sentence}` }, revision: 0 }),
  'writing/showKey': ({ waiting }) => writing.showKey({ writing: waiting }),
  'review/submitReview': ({ waiting }) => review.submitReview({ writing: waiting, ...acceptance }),
  'review/takeNext': ({ waiting }) => review.takeNext({ filter: {}, after: waiting }),
  'review/keepOpen': ({ waiting }) => review.keepOpen({ writing: waiting }),
  'review/submitAcceptances': ({ waiting }) => review.submitAcceptances({ shown: [{ writing: waiting, seen: null }] }),
  'review/saveRemark': () => review.saveRemark({ text: 'Well put.' }),
  'review/removeRemark': () => review.removeRemark({ id: randomUUID() }),
  'review/submitSelfAssessment': ({ waiting }) =>
    review.submitSelfAssessment({ writing: waiting, marks: allMet, revision: 0 }),
  'spotting/submitSpotting': () => spotting.submitSpotting({ vignette: story!.id, picked: story!.concepts }),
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
  'new-cohort/makeCohortByForm': ({ cohort: source }) =>
    post(makeCohortByForm, { name: 'New', source, firstDay: '2027-09-06' }),
  'cohort/joinCohortByForm': ({ joinCode }) => post(cohort.joinCohortByForm, { code: joinCode }),
  'cohort/leaveCohortByForm': ({ cohort: id }) => post(cohort.leaveCohortByForm, { cohort: id }),
  'cohort/answerSharingByForm': ({ cohort: id }) => post(cohort.answerSharingByForm, { cohort: id, shares: 'yes' }),
  'cohort/appointInstructorByForm': ({ cohort: id, owner }) =>
    post(cohort.appointInstructorByForm, { cohort: id, email: `${owner}@example.test` }),
  'cohort/renameCohortByForm': ({ cohort: id }) => post(cohort.renameCohortByForm, { cohort: id, name: 'Spring' }),
  'cohort/replaceJoinCodeByForm': ({ cohort: id }) => post(cohort.replaceJoinCodeByForm, { cohort: id }),
  'cohort/findAppointeeByEmail': ({ cohort, owner }) =>
    findAppointeeByEmail({ cohort, email: `${owner}@example.test` }),
  'cohort/dismissMemberByForm': ({ cohort: id, owner }) =>
    post(cohort.dismissMemberByForm, { cohort: id, account: owner }),
  async 'cohort/stepDownByForm'({ cohort: id }) {
    const { id: accountId } = await someActor();
    await database().membership.create({ data: { cohortId: id, accountId, role: 'instructor' } });
    return post(cohort.stepDownByForm, { cohort: id });
  },
  'cohort/archiveCohortByForm': ({ cohort: id }) => post(cohort.archiveCohortByForm, { cohort: id, archived: 'yes' }),
  'roster/readRoster': ({ cohort: id }) =>
    roster.readRoster({ cohort: id, list: { kind: 'text', text: 'new@example.test' } }),
  'roster/inviteRoster': ({ cohort: id }) =>
    roster.inviteRoster({ cohort: id, rows: [{ row: 1, name: 'New', email: 'new@example.test' }], gone: [] }),
  'roster/correctInvitationByForm': ({ invitation }) =>
    post(roster.correctInvitationByForm, { invitation, name: 'Grace', email: `${randomUUID()}@example.test` }),
  'roster/matchLearnerByForm': ({ invitation, owner }) =>
    post(roster.matchLearnerByForm, { invitation, learner: owner }),
  'roster/matchAllByForm': ({ cohort, invitation, owner }) =>
    post(roster.matchAllByForm, { cohort, pairs: `${invitation}/${owner}` }),
  'roster/replaceLinkByForm': ({ invitation }) => post(roster.replaceLinkByForm, { invitation }),
  'roster/removeInvitationByForm': ({ invitation }) => post(roster.removeInvitationByForm, { invitation }),
  'roster/mailInvitationsByForm': ({ cohort: id }) => post(roster.mailInvitationsByForm, { cohort: id }),
  'roster/mailInvitationByForm': ({ invitation }) => post(roster.mailInvitationByForm, { invitation }),
  'roster/signUpByLink': ({ code }) => post(invited.signUpByLink, { ...somebodyNew(), token: code }),
  'roster/joinByLink': ({ code }) => post(invited.joinByLink, { token: code }),
  'assignment/saveAssignment': ({ cohort }) =>
    assignment.saveAssignment({
      cohort,
      subject: { kata: solution.kata },
      terms: { title: 'Clocks again', points: 5 },
    }),
  'assignment/setAssignmentInCourse': ({ cohort }) =>
    assignment.setAssignmentInCourse({ cohort, assignment: 'idempotent-payments', isSet: false }),
  'assignment/saveCourseSettings': ({ cohort }) =>
    assignment.saveCourseSettings({ cohort, zone: { from: 'UTC', to: 'Asia/Taipei' } }),
  async 'assignment/saveTwelveWeeks'({ cohort: id }) {
    // Only an untouched course offers it.
    await database().assignment.deleteMany({ where: { cohortId: id } });
    return assignment.saveTwelveWeeks({ cohort: id, firstDay: '2087-09-01' });
  },
  'announcement/setNotice': ({ cohort: id }) => announcement.setNotice({ cohort: id, text: 'Ten minutes left.' }),
  'announcement/setRuleNote': ({ cohort: id }) =>
    announcement.setRuleNote({ cohort: id, kata: 'logical-clocks', rule: 'merge-takes-maximum', text: 'See slide 4.' }),
  'incident/chooseIncidents': ({ cohort }) => incidents.chooseIncidents({ cohort, tick: [], untick: [incident] }),
  'incident/saveOwnIncident': ({ cohort }) => incidents.saveOwnIncident({ cohort, edited: null, fields: ownIncident }),
  'incident/savePersonalIncidentByForm': () =>
    post(incidents.savePersonalIncidentByForm, { title: 'My outage', url: 'https://wiki.example.test/42' }),
  async 'incident/withdrawIncidentByForm'({ cohort: cohortId }) {
    const { id } = await database().ownIncident.create({ data: { cohortId, ...ownIncident, createdAt: new Date() } });
    return post(incidents.withdrawIncidentByForm, { incident: id, withdrawn: 'yes' });
  },
  'kata/showKataSolutions': async (scene) => katas.showKataSolutions({ ...(await someOwnKata(scene)), shown: true }),
  'regrade/startAssignmentRegrade': ({ cohort: id }) =>
    regrade.startAssignmentRegrade({ cohort: id, assignment: solution.kata, excluded: [] }),
  async 'regrade/decideAssignmentRegrade'({ cohort: cohortId }) {
    const { kata } = solution;
    await database().assignmentRegrade.deleteMany({ where: { cohortId } });
    const id = await storeRegrade(database(), { cohortId, assignment: kata, kata }, {});
    return regrade.decideAssignmentRegrade({ cohort: cohortId, assignment: kata, regrade: id, apply: 'both' });
  },
  'kata/withdrawKataByForm': async (scene) =>
    post(katas.withdrawKataByForm, { ...(await someOwnKata(scene)), withdrawn: 'yes' }),
  'kata/deleteKataByForm': async (scene) => post(katas.deleteKataByForm, await someOwnKata(scene)),
  'extra-time/loadExtraTime': ({ cohort: id, owner }) => extraTime.loadExtraTime({ cohort: id, account: owner }),
  'extra-time/saveExtraTime': ({ cohort: id, owner }) =>
    extraTime.saveExtraTime({ cohort: id, account: owner, percent: 25, minutes: 0 }),
  'adjustment/loadChoices': ({ cohort: id, owner }) => adjustment.loadChoices({ cohort: id, account: owner }),
  'adjustment/adjustGrades': async ({ cohort: id, owner }) =>
    adjustment.adjustGrades(await typedFor(id, [{ id: owner }], { points: '1' })),
  async 'adjustment/undoAdjustments'({ cohort: cohortId, owner: accountId }) {
    const given = { points: 0, outOf: 1, fraction: 0, reason: 'Copied.', createdAt: new Date() };
    const { id, assignment } = await database().adjustment.create({
      data: { cohortId, accountId, assignment: solution.kata, ...given },
    });
    return adjustment.undoAdjustments({ cohort: cohortId, assignment, adjustments: [id] });
  },
  async 'adjustment/undoExcuse'({ cohort: cohortId, owner: accountId }) {
    const data = { cohortId, accountId, assignment: solution.kata, excusedAt: new Date() };
    await database().excuse.createMany({ data, skipDuplicates: true });
    return adjustment.undoExcuse({ cohort: cohortId, assignment: data.assignment, account: accountId });
  },
  'gradebook/checkArchiving': ({ cohort: id }) => gradebook.checkArchiving({ cohort: id, archived: 'yes' }),
  'gradebook/checkGradebook': ({ cohort: id }) => gradebook.checkGradebook({ cohort: id }),
};
