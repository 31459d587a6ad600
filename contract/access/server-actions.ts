/**
 * What every server action does for each role. Each is called on the owner's work, cohort or account, or on the
 * caller's own if it takes no target. A unit test checks that every action has a row, and a database test calls them
 * all.
 */
import {
  all,
  despiteExam,
  leaders,
  managers,
  partOfExam,
  readers,
  roles,
  rowOf,
  type Role,
  type Row,
} from './roles.ts';

/** `sign-in`: leads to the page to sign in. */
export type Effect = 'done' | 'refused' | 'sign-in';

const signedIn = roles.filter((role) => role !== 'signed out');
const instructors: readonly Role[] = ['instructor', 'assistant', 'unagreed'];

/** These roles succeed, and the rest are refused. */
const doneBy = (some: readonly Role[]): Row<Effect> => rowOf<Effect>('refused', all(some, 'done'));
/** As `doneBy`, but a visitor is sent to sign in. */
const formOf = (some: readonly Role[]): Row<Effect> =>
  rowOf<Effect>('refused', { 'signed out': 'sign-in', ...all(some, 'done') });

export const serverActions = {
  // For anybody; once there is an operator, no link makes another.
  'account/signUp': despiteExam(doneBy(roles)),
  'account/setUp': despiteExam(doneBy([])),

  // Only for a person who has just come from the provider: thisArrival (sign-on/cookies.ts). No role is enough.
  'sign-on/signUpBySignOn': despiteExam(doneBy([])),
  'sign-on/linkSignOn': despiteExam(doneBy([])),
  'roster/signOnByLink': despiteExam(doneBy([])),

  // Only for a browser that has just come from a platform: nextStep (lti/steps.ts).
  'lti/signUpByLaunch': despiteExam(doneBy([])),
  'lti/linkAccountByLaunch': despiteExam(doneBy([])),
  'lti/joinByLaunch': despiteExam(doneBy([])),
  'lti/makeCohortByLaunch': despiteExam(doneBy([])),
  'lti/pickCohortByLaunch': despiteExam(doneBy([])),
  'lti/chooseByLaunch': despiteExam(doneBy([])),

  // For a lost password. A request never reveals whether the account exists, and a guessed link fails.
  'account/requestPasswordByForm': despiteExam(doneBy(roles)),
  'account/setPasswordByLink': despiteExam(doneBy([])),

  // For everybody with an account, about themselves alone.
  'account/signOutEverywhere': formOf(signedIn),
  'erasure/askForErasureByForm': formOf(signedIn),
  'erasure/withdrawErasureByForm': formOf(['owner']),
  'account/endSessionByForm': formOf(signedIn),
  'account/changeNameByForm': formOf(signedIn),
  'account/changeEmailByForm': formOf(signedIn),
  'account/changePassword': formOf(signedIn),
  'sign-on/unlinkSignOn': formOf(signedIn),
  'attempt/startAttempt': doneBy(signedIn),
  'attempt/postStart': doneBy(signedIn),
  'token/createTokenByForm': formOf(signedIn),
  'submission/submitSolution': partOfExam(doneBy(signedIn)),
  'submission/requestRun': partOfExam(doneBy(signedIn)),
  'writing/submitExplanation': doneBy(signedIn),
  'incident/savePersonalIncidentByForm': formOf(signedIn),
  'spotting/submitSpotting': doneBy(signedIn),
  'review/takeNext': doneBy(signedIn),
  'publication/checkQuotation': doneBy(signedIn),

  // Mail goes to the caller's own address, and a confirmation link works only for its own account.
  'mail/requestConfirmationByForm': formOf(signedIn),
  'mail/confirmAddressByForm': formOf(['owner']),
  'mail/setNoticesByForm': formOf(signedIn),
  'mail/sendTestByForm': formOf(['operator']),

  // Only for the owner, shared or not: a lookup among the caller's own rows.
  'attempt/endAttempt': partOfExam(doneBy(['owner'])),
  'attempt/openHint': partOfExam(doneBy(['owner'])),
  'attempt/compareCopy': partOfExam(doneBy(['owner'])),
  'writing/checkAnswer': doneBy(['owner']),
  'writing/submitRevision': doneBy(['owner']),
  'token/revokeTokenByForm': formOf(['owner']),
  'record/makeOwnRecord': doneBy(['owner']),
  'record/withdrawOwnRecord': doneBy(['owner']),

  // Reviews: mayReview and maySelfAssess (writing/policy.ts). Nobody in a cohort assesses themselves.
  'review/submitReview': doneBy(instructors),
  'review/keepOpen': doneBy(instructors),
  'review/submitAcceptances': doneBy(instructors),
  'review/submitSelfAssessment': doneBy([]),
  // A key stays closed while its text awaits review: work/writing/key-lock.ts.
  'writing/showKey': doneBy([]),

  // Saved remarks are the caller's own, so an instructor of any cohort has them.
  'review/saveRemark': doneBy([...instructors, 'stranger']),
  'review/removeRemark': doneBy([...instructors, 'stranger']),

  // Conversations on a submission, only while it is shared: access/conversations.ts and conversation/policy.ts.
  'conversation/sendComment': doneBy(readers),
  'conversation/endWait': doneBy(readers),
  'conversation/noteSeen': doneBy(['owner']),

  // Extra time: mayGrant (attempt/policy.ts).
  'attempt/grantMinutes': doneBy(managers),

  // Cohorts: cohort/policy.ts. The new cohort is a copy, and the dismissed member a learner.
  'new-cohort/makeCohortByForm': formOf(leaders),
  'cohort/joinCohortByForm': formOf(['stranger', 'operator']),
  'cohort/leaveCohortByForm': formOf(['owner', 'classmate']),
  'cohort/answerSharingByForm': formOf(['owner', 'classmate']),
  'cohort/renameCohortByForm': formOf(leaders),
  'cohort/replaceJoinCodeByForm': formOf(managers),
  'cohort/findAppointeeByEmail': doneBy(leaders),
  'cohort/dismissMemberByForm': formOf(managers),
  'cohort/stepDownByForm': formOf(instructors),
  'cohort/appointInstructorByForm': formOf(leaders),
  'cohort/archiveCohortByForm': formOf(leaders),

  // Rosters: selectManagedCohort (cohort/managed.ts) and mayAccept (roster/policy.ts). A link works without an account.
  'roster/readRoster': doneBy(managers),
  'roster/inviteRoster': doneBy(managers),
  'roster/correctInvitationByForm': formOf(managers),
  'roster/matchLearnerByForm': formOf(managers),
  'roster/matchAllByForm': formOf(managers),
  'roster/replaceLinkByForm': formOf(managers),
  'roster/removeInvitationByForm': formOf(managers),
  'roster/mailInvitationsByForm': formOf(managers),
  'roster/mailInvitationByForm': formOf(managers),
  'roster/signUpByLink': despiteExam(doneBy(roles)),
  'roster/joinByLink': formOf(signedIn.filter((role) => !instructors.includes(role))),

  // What a cohort works on: mayLeadCohort (cohort/policy.ts).
  'assignment/saveAssignment': doneBy(leaders),
  'assignment/setAssignmentInCourse': doneBy(leaders),
  'assignment/saveCourseSettings': doneBy(leaders),
  'assignment/saveTwelveWeeks': doneBy(leaders),
  'incident/chooseIncidents': doneBy(leaders),
  'incident/saveOwnIncident': doneBy(leaders),
  'incident/withdrawIncidentByForm': formOf(leaders),
  'kata/showKataSolutions': doneBy(leaders),
  'regrade/startAssignmentRegrade': doneBy(leaders),
  'regrade/decideAssignmentRegrade': doneBy(leaders),
  'kata/withdrawKataByForm': formOf(leaders),
  'kata/deleteKataByForm': formOf(leaders),
  'sent-grades/resendGradesByForm': formOf(leaders),
  'sent-grades/sendZerosByForm': formOf(leaders),
  'sent-grades/withdrawZerosByForm': formOf(leaders),
  'sent-grades/unlinkCourseByForm': formOf(leaders),
  'linked/closeWaysInByForm': formOf(leaders),
  'linked/answerStaffByForm': formOf(leaders),
  'linked/admitLearnerByForm': formOf(managers),
  'linked/markOffPlatformByForm': formOf(managers),

  // Learners' time and grades: mayManageCohort (cohort/policy.ts).
  'extra-time/loadExtraTime': doneBy(managers),
  'extra-time/saveExtraTime': doneBy(managers),
  'adjustment/loadChoices': doneBy(managers),
  // A learner who shares no work has no points to adjust.
  'adjustment/adjustGrades': doneBy(managers.filter((role) => role !== 'unagreed')),
  'adjustment/undoAdjustments': doneBy(managers),
  'adjustment/undoExcuse': doneBy(managers),
  'gradebook/checkArchiving': doneBy(managers),
  'gradebook/checkGradebook': doneBy(managers),

  // A learner starts a sitting, and a manager a trial: exam/start-exam.ts. During an exam, it only leads there.
  'exam/postExamStart': despiteExam(doneBy(['owner', 'classmate', ...managers])),

  // Other dates, and an exam's room: selectManagedCohort (cohort/managed.ts).
  // A section's dates and a release also need refusalToLead.
  'other-window/loadWindows': doneBy(managers),
  'other-window/setOtherWindow': doneBy(managers),
  'other-window/removeOtherWindow': doneBy(managers),
  'release/releaseExam': doneBy(leaders),
  'room/giveExamTime': doneBy(managers),
  'seat/admitBrowser': doneBy(managers),

  // What instructors tell a whole cohort: mayManageCohort (cohort/policy.ts).
  'announcement/setNotice': doneBy(managers),
  'announcement/setRuleNote': doneBy(managers),

  // The installation: account/policy.ts and mayManagePublications (publication/policy.ts).
  'account/makePasswordLinkByForm': formOf(['operator']),
  'erasure/declineErasureByForm': formOf(['operator']),
  'erasure/eraseAccountByForm': formOf(['operator']),
  'account/removeAccount': formOf(['operator']),
  'account/restoreAccountByForm': rowOf<Effect>('refused', {
    'signed out': 'sign-in',
    owner: 'sign-in',
    operator: 'done',
  }),
  'account/makeOperatorByForm': formOf(['operator']),
  'account/dismissOperatorByForm': formOf(['operator']),
  'platform/addPlatformByForm': formOf(['operator']),
  'platform/savePlatformByForm': formOf(['operator']),
  'platform/unlinkPersonByForm': formOf(['operator']),
  'platform/removePlatformByForm': formOf(['operator']),
  'publication/undoPublication': doneBy(['operator']),
  'publication/removePublication': doneBy(['operator']),
} satisfies Readonly<Record<string, Row<Effect>>>;
