/**
 * What becomes of every server action, by who asks: each is asked to do something about the owner's work, cohort or account, or, where it
 * knows no other, about that of the one who asks. A unit test finds every action and misses no row; a database test calls them all.
 */
import type { Row } from './roles.ts';

/** `sign-in`: leads to the page to sign in. */
export type Effect = 'done' | 'refused' | 'sign-in';

const done = 'done';
const signIn = 'sign-in';
const no = 'refused';

// prettier-ignore
export const serverActions = {
  //                                    signed out  owner  classmate  instructor  stranger  operator  unagreed

  // For anybody; once there is an operator, no link makes another.
  'account/signUp':                     [done,      done,  done,      done,       done,     done,     done],
  'account/setUp':                      [no,        no,    no,        no,         no,       no,       no],

  // For somebody who lost their password: asking tells nobody whether there is such an account, and a guess is no link.
  'account/requestPasswordByForm':      [done,      done,  done,      done,       done,     done,     done],
  'account/setPasswordByLink':          [no,        no,    no,        no,         no,       no,       no],

  // For everybody with an account, about themselves alone.
  'account/signOutEverywhere':          [signIn,    done,  done,      done,       done,     done,     done],
  'account/endSessionByForm':           [signIn,    done,  done,      done,       done,     done,     done],
  'account/changeNameByForm':           [signIn,    done,  done,      done,       done,     done,     done],
  'account/changeEmailByForm':          [signIn,    done,  done,      done,       done,     done,     done],
  'account/changePassword':             [signIn,    done,  done,      done,       done,     done,     done],
  'attempt/startAttempt':               [no,        done,  done,      done,       done,     done,     done],
  'attempt/postStart':                  [no,        done,  done,      done,       done,     done,     done],
  'submission/submitSolution':          [no,        done,  done,      done,       done,     done,     done],
  'submission/requestRun':              [no,        done,  done,      done,       done,     done,     done],
  'review/submitExplanation':           [no,        done,  done,      done,       done,     done,     done],
  'spotting/submitSpotting':            [no,        done,  done,      done,       done,     done,     done],
  'publication/checkQuotation':         [no,        done,  done,      done,       done,     done,     done],

  // The owner's alone, shared or not: mayWorkAt (attempt/policy.ts), or looked for among what is theirs.
  'attempt/endAttempt':                 [no,        done,  no,        no,         no,       no,       no],
  'attempt/openHint':                   [no,        done,  no,        no,         no,       no,       no],
  'attempt/compareCopy':                [no,        done,  no,        no,         no,       no,       no],
  'review/submitRevision':              [no,        done,  no,        no,         no,       no,       no],
  'record/makeOwnRecord':               [no,        done,  no,        no,         no,       no,       no],
  'record/withdrawOwnRecord':           [no,        done,  no,        no,         no,       no,       no],

  // Reviews: mayReview and maySelfAssess (review/policy.ts). Nobody in a cohort assesses themselves.
  'review/submitReview':                [no,        no,    no,        done,       no,       no,       done],
  'review/submitSelfAssessment':        [no,        no,    no,        no,         no,       no,       no],

  // Extra time: mayGrant (attempt/policy.ts).
  'attempt/grantMinutes':               [no,        no,    no,        done,       no,       done,     done],

  // Cohorts: cohort/policy.ts.
  'cohort/makeCohortByForm':            [signIn,    no,    no,        no,         no,       done,     no],
  'cohort/joinCohortByForm':            [signIn,    no,    no,        no,         done,     done,     no],
  'cohort/leaveCohortByForm':           [signIn,    done,  done,      no,         no,       no,       no],
  'cohort/answerSharingByForm':         [signIn,    done,  done,      no,         no,       no,       no],
  'cohort/renameCohortByForm':          [signIn,    no,    no,        done,       no,       done,     done],
  'cohort/replaceJoinCodeByForm':       [signIn,    no,    no,        done,       no,       done,     done],
  'cohort/findAppointeeByEmail':        [no,        no,    no,        done,       no,       done,     done],
  'cohort/dismissMemberByForm':         [signIn,    no,    no,        done,       no,       done,     done],
  'cohort/stepDownByForm':              [signIn,    no,    no,        done,       no,       no,       done],
  'cohort/appointInstructorByForm':     [signIn,    no,    no,        done,       no,       done,     done],
  'cohort/archiveCohortByForm':         [signIn,    no,    no,        done,       no,       done,     done],

  // Rosters: selectManagedCohort (cohort/managed.ts) and mayAccept (roster/policy.ts). Who has a link needs no account.
  'roster/readRoster':                  [no,        no,    no,        done,       no,       done,     done],
  'roster/inviteRoster':                [no,        no,    no,        done,       no,       done,     done],
  'roster/correctInvitationByForm':     [signIn,    no,    no,        done,       no,       done,     done],
  'roster/replaceLinkByForm':           [signIn,    no,    no,        done,       no,       done,     done],
  'roster/removeInvitationByForm':      [signIn,    no,    no,        done,       no,       done,     done],
  'roster/signUpByLink':                [done,      done,  done,      done,       done,     done,     done],
  'roster/joinByLink':                  [signIn,    no,    no,        no,         done,     done,     no],

  // What a cohort works on, when, and for how long: mayManageCohort (cohort/policy.ts).
  'assignment/setDatesByForm':          [signIn,    no,    no,        done,       no,       done,     done],
  'extra-time/setExtraTimeByForm':      [signIn,    no,    no,        done,       no,       done,     done],

  // The installation: account/policy.ts and mayManagePublications (publication/policy.ts).
  'account/makePasswordLinkByForm':     [signIn,    no,    no,        no,         no,       done,     no],
  'account/removeAccount':              [signIn,    no,    no,        no,         no,       done,     no],
  'account/restoreAccountByForm':       [signIn,    signIn, no,       no,         no,       done,     no],
  'account/makeOperatorByForm':         [signIn,    no,    no,        no,         no,       done,     no],
  'account/dismissOperatorByForm':      [signIn,    no,    no,        no,         no,       done,     no],
  'publication/undoPublication':        [no,        no,    no,        no,         no,       done,     no],
  'publication/removePublication':      [no,        no,    no,        no,         no,       done,     no],
} satisfies Readonly<Record<string, Row<Effect>>>;
