/**
 * What each role gets at every page and route. Pages are named by their folders, and routes by their methods too. A
 * unit test checks that every address has a row, and a browser test checks the cells against the site.
 */
import { all, despiteExam, leaders, managers, partOfExam, readers, rowOf, type Role, type Row } from './roles.ts';

/**
 * `sign-in`: a redirect to sign in, which leads back. `elsewhere`: a redirect to another page, which checks access
 * itself. `refused`: 401 or 403.
 */
export type AccessAnswer = 'opens' | 'sign-in' | 'elsewhere' | 'not-found' | 'refused';

/** A page sends a visitor to sign in, an API refuses, and a download is not found. */
const page = (exceptions: Partial<Record<Role, AccessAnswer>>, usual: AccessAnswer = 'not-found'): Row<AccessAnswer> =>
  rowOf<AccessAnswer>(usual, { 'signed out': 'sign-in', ...exceptions });
const api = (some: readonly Role[]): Row<AccessAnswer> =>
  rowOf<AccessAnswer>('not-found', { 'signed out': 'refused', ...all(some, 'opens') });
const download = (some: readonly Role[]): Row<AccessAnswer> => rowOf<AccessAnswer>('not-found', all(some, 'opens'));

const anybody = rowOf<AccessAnswer>('opens');
const always = despiteExam(anybody);
const leadsOn = despiteExam(rowOf<AccessAnswer>('elsewhere'));
const visitorsPage = rowOf<AccessAnswer>('elsewhere', { 'signed out': 'opens' });
const accountsPage = page({}, 'opens');
const accountsApi = rowOf<AccessAnswer>('opens', { 'signed out': 'refused' });
const readersPage = page(all(readers, 'opens'));
const managersPage = page(all(managers, 'opens'));
const operatorsPage = page({ operator: 'opens' });
/** They learn in no cohort, so nothing keeps a level closed for them. */
const players: readonly Role[] = [...managers, 'stranger'];
const levelsApi = rowOf<AccessAnswer>('refused', all(players, 'opens'));

export const addresses: Readonly<Record<string, Row<AccessAnswer>>> = {
  // For anybody.
  '/set-up': always,
  '/sign-in': despiteExam(visitorsPage),
  '/sign-up': despiteExam(visitorsPage),
  'GET /sign-on': leadsOn,
  'GET /sign-on/back': leadsOn,
  // It opens only for a person who has just come from the provider: thisArrival (sign-on/cookies.ts).
  '/sign-on/account': leadsOn,
  '/sign-on/failed': always,
  '/password': always,
  '/password/[token]': always,
  '/records/[token]': anybody,
  '/invited/[code]': anybody,
  'GET /api/auth/[...nextauth]': always,
  'POST /api/auth/[...nextauth]': always,
  'GET /api/health': always,
  'GET /api/ready': always,
  'GET /api/time': always,

  // For a platform, and a browser that comes from one. No role is enough: nextStep (lti/steps.ts).
  'GET /api/lti/keys': always,
  'GET /api/lti/register/[code]': leadsOn,
  'GET /api/lti/login': leadsOn,
  'POST /api/lti/login': leadsOn,
  'POST /api/lti/launch': leadsOn,
  'GET /api/lti/launch/[code]': leadsOn,
  'POST /api/lti/frames/[code]': always,
  '/lti': always,
  '/lti/[code]': rowOf<AccessAnswer>('elsewhere'),

  // For this machine, or a caller with the token. An account makes no difference: metricsAccess
  // (installation/monitor-requests.ts).
  'GET /metrics': always,

  // For everybody with an account, about their own work alone.
  // The root shows a visitor the front door, and sends an instructor to their cohort: onlyTeaches.
  '/': rowOf<AccessAnswer>('opens', all(['instructor', 'assistant', 'stranger', 'unagreed'], 'elsewhere')),
  '/attempts': accountsPage,
  '/learn': accountsPage,
  '/break-it': accountsPage,
  '/concepts': accountsPage,
  '/concepts/[id]': accountsPage,
  '/explanations/[kata]': accountsPage,
  '/help': accountsPage,
  '/help/[guide]': accountsPage,
  'GET /help/[guide]/[picture]': accountsPage,
  '/join': accountsPage,
  '/join/[code]': accountsPage,
  '/viewer': accountsPage,
  '/katas': accountsPage,
  '/katas/[slug]': partOfExam(accountsPage),
  // It is as private as the texts that name it, during an exam too: answerPicture (attempt/kata-texts.ts). In this row,
  // no course sets the kata.
  'GET /katas/[slug]/pictures/[hash]/[name]': despiteExam(download(managers)),
  // It shows solutions only if policy allows: accessToSolutions (solution/policy.ts).
  '/katas/[slug]/passed': accountsPage,
  '/katas/outage-postmortem': accountsPage,
  '/katas/outage-postmortem/[incident]': accountsPage,
  '/confirm/[token]': accountsPage,
  '/settings': accountsPage,
  'GET /settings/data': accountsPage,
  '/spotting': accountsPage,
  '/standing': accountsPage,
  'GET /api/exam/due': accountsApi,
  'POST /api/submissions': partOfExam(accountsApi),
  'POST /api/runs': partOfExam(accountsApi),
  'POST /api/inspections': partOfExam(accountsApi),
  'GET /api/katas/[slug]/submissions': partOfExam(accountsApi),

  // Starts an exam or a trial, and holds a session that must wait. With nothing to start, the page leads home.
  '/exam': despiteExam(page({}, 'elsewhere')),
  // Its answer says whether this account may start, as that of exam/postExamStart does.
  'POST /api/exam/start': despiteExam(accountsApi),
  'POST /api/exam/presence': despiteExam(accountsApi),

  // askForLevel (level/policy.ts) decides. In these rows nobody has passed, and the cohort keeps levels closed.
  '/break-it/[kata]/[level]': page(all(players, 'opens'), 'elsewhere'),
  'GET /api/levels/[kata]/[level]': levelsApi,
  'POST /api/levels/[kata]/[level]/wins': levelsApi,
  'POST /api/levels/[kata]/[level]/positions': levelsApi,

  // For the cohort's learners, about themselves: selectOptionalPlace (cohort/learner-place.ts).
  '/shared/[cohort]': page({ owner: 'opens', classmate: 'opens' }),

  // Attempts and submissions, readable if shared: domain/work/access/visibility.ts.
  '/attempts/[id]': readersPage,
  '/attempts/[id]/compare': readersPage,
  '/attempts/[id]/drafts/[revision]': readersPage,
  '/submissions/[id]': partOfExam(readersPage),
  '/submissions/[id]/compare/[other]': readersPage,
  '/submissions/[id]/executions/[name]': partOfExam(readersPage),
  'GET /submissions/[id]/source': partOfExam(download(readers)),
  'GET /api/attempts/[id]': partOfExam(api(readers)),
  'GET /api/attempts/[id]/events': partOfExam(api(readers)),
  'GET /api/submissions/[id]/events': partOfExam(api(readers)),
  'GET /api/submissions/[id]/conversations/events': api(readers),
  'GET /api/drafts/[attempt]': partOfExam(api(readers)),

  // Only the learner sees their runs and standalone drafts, and only the learner saves.
  'GET /api/runs/[id]/events': partOfExam(api(['owner'])),
  'PUT /api/drafts/[attempt]': partOfExam(api(['owner'])),
  'PUT /api/drafts/[attempt]/run': partOfExam(api(['owner'])),
  'GET /api/drafts/leisure/[kind]/[of]': api(['owner']),
  'PUT /api/drafts/leisure/[kind]/[of]': api(['owner']),

  // Only the learner gets the notes on the rules that they broke: domain/work/submission/state.ts.
  'GET /api/submissions/[id]/notes': api(['owner']),

  // Instructors always see prose, and the operator sees it if work is shared: visibilityOfWriting in domain/work.
  '/writings/[id]': page({ owner: 'opens', ...all(managers, 'elsewhere') }),
  '/writings/[id]/again': page({ owner: 'opens' }),
  '/reviews/[id]': managersPage,

  // The API, where a role is a token's owner and no cookie counts. contract/api/operations.ts names the scopes.
  'GET /api/v1/openapi.json': always,
  'GET /api/v1/me': accountsApi,
  'GET /api/v1/katas': accountsApi,
  'GET /api/v1/katas/[slug]/task': accountsApi,
  'GET /api/v1/standing': accountsApi,
  'GET /api/v1/cohorts': accountsApi,
  'GET /api/v1/cohorts/[id]/gradebook': api(managers),
  'GET /api/v1/cohorts/[id]/export/[file]': api(managers),
  'POST /api/v1/cohorts/[id]/katas': rowOf<AccessAnswer>('not-found', {
    ...all(['signed out', 'assistant'], 'refused'),
    ...all(leaders, 'opens'),
  }),
  'GET /api/v1/cohorts/[id]/katas/[slug]': api(managers),
  'GET /api/v1/submissions': accountsApi,
  'POST /api/v1/submissions': accountsApi,
  'GET /api/v1/submissions/[id]': api(readers),

  // For those who teach: requireTeacher (review/teaching.ts) and mayManageCohort (cohort/policy.ts).
  '/reviews': page({ ...all(managers, 'elsewhere'), stranger: 'opens', operator: 'opens' }),
  '/reviews/explanations/[kata]': page(all([...managers, 'stranger'], 'opens')),
  '/cohorts': page(all([...managers, 'stranger'], 'opens')),
  '/cohorts/[id]': managersPage,
  '/cohorts/[id]/assignments/[assignment]': managersPage,
  '/cohorts/[id]/break-it': managersPage,
  '/cohorts/[id]/concepts': page(all(managers, 'elsewhere')),
  '/cohorts/[id]/course': managersPage,
  '/cohorts/[id]/dates': page(all(managers, 'elsewhere')),
  '/cohorts/[id]/exams/[assignment]': managersPage,
  '/cohorts/[id]/exams/[assignment]/[account]': managersPage,
  '/cohorts/[id]/incidents': managersPage,
  '/cohorts/[id]/incidents/[own]': page(all(leaders, 'opens')),
  '/cohorts/[id]/katas/[own]': managersPage,
  '/cohorts/[id]/katas/[own]/texts': managersPage,
  'GET /cohorts/[id]/katas/[own]/folder.zip': download(managers),
  'GET /cohorts/[id]/katas/counter.zip': download(managers),
  // A manager who may not see a kata's solutions gets no copy of it: listCopyableKatas (solution/copyable-katas.ts).
  'GET /cohorts/[id]/examples/[example]': download(managers),
  'POST /api/cohorts/[id]/katas': rowOf<AccessAnswer>('refused', all(leaders, 'opens')),
  '/cohorts/[id]/learners/[account]': managersPage,
  '/cohorts/[id]/people': managersPage,
  'GET /cohorts/[id]/people/links.csv': download(managers),
  '/cohorts/[id]/platform': managersPage,
  '/cohorts/[id]/rules/[kata]/[rule]': managersPage,
  '/cohorts/[id]/rules/[kata]/[rule]/class': managersPage,
  '/cohorts/[id]/changes': managersPage,
  'GET /cohorts/[id]/export/[file]': download(managers),
  'GET /api/cohorts/[id]/events': api(managers),

  // For the operator: mayManageAccounts (account/policy.ts) and mayManagePublications (publication/policy.ts).
  '/installation': operatorsPage,
  '/platforms/[id]': operatorsPage,
  '/people': operatorsPage,
  '/people/[account]/erasure': operatorsPage,
  '/changes': operatorsPage,
  '/publications': operatorsPage,
  '/publications/[incident]': operatorsPage,
  'POST /api/publications/[incident]': rowOf<AccessAnswer>('refused', { operator: 'opens' }),
};
