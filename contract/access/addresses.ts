/**
 * What each role gets at every page and route. The pages are named as their folders are, routes by their methods, too. A unit test finds
 * what the site has and misses no row; a browser test asks the site for each cell.
 */
import type { Row } from './roles.ts';

/** `sign-in`: the page to sign in, which leads back. `elsewhere`: another page of the site, which asks for itself. `refused`: 401 or 403. */
export type Answer = 'opens' | 'sign-in' | 'elsewhere' | 'not-found' | 'refused';

const opens = 'opens';
const signIn = 'sign-in';
const elsewhere = 'elsewhere';
const unknown = 'not-found';
const refused = 'refused';

// prettier-ignore
export const addresses: Readonly<Record<string, Row<Answer>>> = {
  //                                         signed out  owner      classmate  instructor stranger   operator   unagreed

  // For anybody.
  '/set-up':                                 [opens,     opens,     opens,     opens,     opens,     opens,     opens],
  '/sign-in':                                [opens,     elsewhere, elsewhere, elsewhere, elsewhere, elsewhere, elsewhere],
  '/sign-up':                                [opens,     elsewhere, elsewhere, elsewhere, elsewhere, elsewhere, elsewhere],
  '/password':                               [opens,     opens,     opens,     opens,     opens,     opens,     opens],
  '/password/[token]':                       [opens,     opens,     opens,     opens,     opens,     opens,     opens],
  '/records/[token]':                        [opens,     opens,     opens,     opens,     opens,     opens,     opens],
  '/invited/[code]':                         [opens,     opens,     opens,     opens,     opens,     opens,     opens],
  'GET /api/auth/[...nextauth]':             [opens,     opens,     opens,     opens,     opens,     opens,     opens],
  'POST /api/auth/[...nextauth]':            [opens,     opens,     opens,     opens,     opens,     opens,     opens],
  'GET /api/health':                         [opens,     opens,     opens,     opens,     opens,     opens,     opens],
  'GET /api/ready':                          [opens,     opens,     opens,     opens,     opens,     opens,     opens],

  // For this machine, or whoever has the token; an account makes no difference: metricsAccess (installation/metrics-access.ts).
  'GET /metrics':                            [opens,     opens,     opens,     opens,     opens,     opens,     opens],

  // For everybody with an account, about their own work alone.
  '/':                                       [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/attempts':                               [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/concepts':                               [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/concepts/[id]':                          [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/explanations/[kata]':                    [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/join':                                   [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/join/[code]':                            [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/katas/[slug]':                           [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  // It shows solutions only after one's own pass: accessToSolutions (solution/policy.ts).
  '/katas/[slug]/passed':                    [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/katas/outage-postmortem':                [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/katas/outage-postmortem/[incident]':     [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/settings':                               [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  'GET /settings/data':                      [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/spotting':                               [signIn,    opens,     opens,     opens,     opens,     opens,     opens],
  '/standing':                               [signIn,    opens,     opens,     opens,     opens,     opens,     opens],

  // For those who learn in the cohort, about themselves: selectOptionalPlace (cohort/learner.ts).
  '/shared/[cohort]':                       [signIn,    opens,     opens,     unknown,   unknown,   unknown,   unknown],

  // Attempts and submissions, to read where they are shared: maySeeAttempt (attempt/policy.ts) and maySee (submission/policy.ts).
  '/attempts/[id]':                          [signIn,    opens,     unknown,   opens,     unknown,   opens,     unknown],
  '/attempts/[id]/compare':                  [signIn,    opens,     unknown,   opens,     unknown,   opens,     unknown],
  '/attempts/[id]/drafts/[revision]':        [signIn,    opens,     unknown,   opens,     unknown,   opens,     unknown],
  '/submissions/[id]':                       [signIn,    opens,     unknown,   opens,     unknown,   opens,     unknown],
  '/submissions/[id]/compare/[other]':       [signIn,    opens,     unknown,   opens,     unknown,   opens,     unknown],
  '/submissions/[id]/executions/[name]':     [signIn,    opens,     unknown,   opens,     unknown,   opens,     unknown],
  'GET /submissions/[id]/source':            [unknown,   opens,     unknown,   opens,     unknown,   opens,     unknown],
  'GET /api/attempts/[id]':                  [refused,   opens,     unknown,   opens,     unknown,   opens,     unknown],
  'GET /api/attempts/[id]/events':           [refused,   opens,     unknown,   opens,     unknown,   opens,     unknown],
  'GET /api/submissions/[id]/events':        [refused,   opens,     unknown,   opens,     unknown,   opens,     unknown],
  'GET /api/drafts/[attempt]':               [refused,   opens,     unknown,   opens,     unknown,   opens,     unknown],

  // Only the learner sees their runs and the drafts they write at leisure, and only they save.
  'GET /api/runs/[id]/events':               [refused,   opens,     unknown,   unknown,   unknown,   unknown,   unknown],
  'PUT /api/drafts/[attempt]':               [refused,   opens,     unknown,   unknown,   unknown,   unknown,   unknown],
  'GET /api/drafts/leisure/[kind]/[of]':     [refused,   opens,     unknown,   unknown,   unknown,   unknown,   unknown],
  'PUT /api/drafts/leisure/[kind]/[of]':     [refused,   opens,     unknown,   unknown,   unknown,   unknown,   unknown],

  // Prose, which instructors see whether or not work is shared, and the operator where it is: maySeeWriting (review/policy.ts).
  '/writings/[id]':                          [signIn,    opens,     unknown,   elsewhere, unknown,   elsewhere, elsewhere],
  '/writings/[id]/again':                    [signIn,    opens,     unknown,   unknown,   unknown,   unknown,   unknown],
  '/reviews/[id]':                           [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],

  // For those who teach: requireTeacher (review/teaching.ts) and mayManageCohort (cohort/policy.ts).
  '/reviews':                                [signIn,    unknown,   unknown,   elsewhere, opens,     opens,     elsewhere],
  '/cohorts':                                [signIn,    unknown,   unknown,   opens,     opens,     opens,     opens],
  '/cohorts/[id]':                           [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],
  '/cohorts/[id]/concepts':                  [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],
  '/cohorts/[id]/dates':                     [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],
  '/cohorts/[id]/learners/[account]':       [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],
  '/cohorts/[id]/people':                    [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],
  'GET /cohorts/[id]/people/links.csv':      [unknown,   unknown,   unknown,   opens,     unknown,   opens,     opens],
  '/cohorts/[id]/rules/[kata]/[rule]':       [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],
  '/cohorts/[id]/rules/[kata]/[rule]/class': [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],
  '/cohorts/[id]/changes':                   [signIn,    unknown,   unknown,   opens,     unknown,   opens,     opens],
  'GET /cohorts/[id]/export/[file]':         [unknown,   unknown,   unknown,   opens,     unknown,   opens,     opens],
  'GET /api/cohorts/[id]/events':            [refused,   unknown,   unknown,   opens,     unknown,   opens,     opens],

  // For the operator: mayManageAccounts (account/policy.ts) and mayManagePublications (publication/policy.ts).
  '/installation':                           [signIn,    unknown,   unknown,   unknown,   unknown,   opens,     unknown],
  '/people':                                 [signIn,    unknown,   unknown,   unknown,   unknown,   opens,     unknown],
  '/changes':                                [signIn,    unknown,   unknown,   unknown,   unknown,   opens,     unknown],
  '/publications':                           [signIn,    unknown,   unknown,   unknown,   unknown,   opens,     unknown],
  '/publications/[incident]':                [signIn,    unknown,   unknown,   unknown,   unknown,   opens,     unknown],
  'POST /api/publications/[incident]':       [refused,   refused,   refused,   refused,   refused,   opens,     refused],
};
