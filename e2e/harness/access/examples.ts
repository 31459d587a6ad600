/** What the brackets in the access table's addresses stand for. */
import { randomUUID } from 'node:crypto';
import { inMemory, png } from '#content/folder-files/testing/pictures.ts';
import { levelSets } from '#content/level-sets.ts';
import { pictureAddress, shownPictures } from '#contract/folder/pictures.ts';
import { addOwnKata, addPicturedVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { somePlatform } from '#domain/platform/testing/some-platform.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import type { TestAccount } from '../data/account.ts';
import { written } from '../data/cohort.ts';
import { brokenRule, failedVerdict } from '../data/failed-verdict.ts';
import { returnedAnalysis } from '../data/returned-analysis.ts';

/** If two match an address, the first wins. */
export type Examples = [pattern: string, example: string][];

export function pathOf(address: string, examples: Examples): string {
  const path = examples.reduce((before, [pattern, example]) => before.replace(pattern, example), address);
  if (path.includes('[')) throw new Error(`Say what the brackets of ${address} stand for.`);
  return path;
}

export const examKata = 'idempotent-payments';
export const levels = levelSets[0]!;
const source = Buffer.from('export class Process {}');

const draft = { revision: 1, tab: randomUUID(), savedAt: new Date() };

/** Creates a draft, a submission and a run. */
export async function workIn(
  database: PrismaClient,
  { id: attempt, accountId, kata }: Record<'id' | 'accountId' | 'kata', string>,
): Promise<Examples> {
  await database.draft.create({ data: { attemptId: attempt, language: 'typescript', source, ...draft } });
  const judged = { accountId, kata, language: 'typescript', source };
  const { id: submission } = await database.submission.create({
    data: { attemptId: attempt, ...judged, state: 'done', verdict: failedVerdict },
  });
  const { id: run } = await database.run.create({ data: judged });
  return [
    ['attempts/[id]/compare', `attempts/${attempt}/compare?left=d1&right=${submission}`],
    ['attempts/[id]', `attempts/${attempt}`],
    ['drafts/[attempt]', `drafts/${attempt}`],
    ['drafts/[revision]', 'drafts/1'],
    ['submissions/[id]', `submissions/${submission}`],
    ['compare/[other]', `compare/${submission}`],
    ['executions/[name]', `executions/${brokenRule}`],
    ['runs/[id]', `runs/${run}`],
    ['katas/[slug]', `katas/${kata}`],
  ];
}

/** Creates an example of the owner's for every bracketed parameter. */
export async function someWork(database: PrismaClient, owner: TestAccount, cohort: string): Promise<Examples> {
  const accountId = owner.id;
  // Its window has closed, so it keeps nobody from practice.
  const exam = { kata: examKata, opens: '2020-03-01T10:00', due: '2020-03-01T11:00', points: 40, examMinutes: 30 };
  await database.assignment.create({ data: { cohortId: cohort, ...exam } });
  const waiting = await written(database, accountId, 'explanation', 1);
  // The queue leads each reviewer to a text of their own.
  for (const minutesAgo of [2, 3]) await written(database, accountId, 'analysis', minutesAgo);
  const returned = await returnedAnalysis(database, owner);
  const prose = Buffer.from(JSON.stringify({ sentence: 'Not sent yet.' }));
  await database.standaloneDraft.create({ data: { accountId, text: `again/${returned}`, prose, ...draft } });
  const token = randomUUID().replaceAll('-', '').slice(0, 22);
  const record = { accountId, token, name: owner.name, evidence: {}, issuedAt: new Date(), withdrawnAt: new Date() };
  await database.completionRecord.create({ data: record });
  const invitation = { cohortId: cohort, name: 'Grace', email: 'grace@example.test', invitedAt: new Date() };
  const { code } = await database.invitation.create({ data: { ...invitation, code: 'QX7M4KDPH2VN' } });
  // The cohort gets a platform below, which would otherwise close its join code and that link.
  const { joinCode } = await database.cohort.update({ where: { id: cohort }, data: { keepsWaysIn: true } });
  const ownKata = await addOwnKata(database, cohort);
  const pictured = await addOwnKata(database, cohort, zebraFolder({ slug: 'pictured' }));
  const withRing = inMemory([
    ...zebraFolder({ slug: 'pictured' }, { 'prompt.md': '![](ring.png)' }),
    ['ring.png', png()],
  ]);
  const [ring] = shownPictures(await addPicturedVersion(database, cohort, pictured, withRing));
  return [
    ['/katas/[slug]/pictures/[hash]/[name]', pictureAddress(pictured, ...ring!)],
    ['cohorts/[id]/katas/[slug]', `cohorts/${cohort}/katas/${ownKata}`],
    ...(await workIn(database, await someAttempt(database, accountId))),
    ['exams/[assignment]/[account]', `exams/${examKata}/${accountId}`],
    ['exams/[assignment]', `exams/${examKata}`],
    ['assignments/[assignment]', 'assignments/logical-clocks'],
    ['leisure/[kind]/[of]', `leisure/again/${returned}`],
    ['writings/[id]/again', `writings/${returned}/again`],
    ['writings/[id]', `writings/${waiting}`],
    ['reviews/[id]', `reviews/${waiting}`],
    ['records/[token]', `records/${token}`],
    ['confirm/[token]', 'confirm/unknown'],
    ['password/[token]', 'password/unknown'],
    ['cohorts/[id]', `cohorts/${cohort}`],
    ['rules/[kata]/[rule]', 'rules/logical-clocks/merge-takes-maximum'],
    ['[kata]/[level]', `${levels.kata}/1`],
    ['export/[file]', 'export/submissions.csv'],
    ['katas/[own]', `katas/${ownKata}`],
    ['examples/[example]', 'examples/quorum-register'],
    ['incidents/[own]', 'incidents/new'],
    ['learners/[account]', `learners/${accountId}`],
    ['people/[account]', `people/${accountId}`],
    ['shared/[cohort]', `shared/${cohort}`],
    ['join/[code]', `join/${joinCode}`],
    ['invited/[code]', `invited/${code}`],
    ['platforms/[id]', `platforms/${(await somePlatform(database, cohort, accountId)).id}`],
    // A launch's, a frame's or a registration's.
    ['[code]', 'unknown'],
    ['concepts/[id]', 'concepts/quorums'],
    ['help/[guide]/[picture]', 'help/verdicts/viewer.png'],
    ['help/[guide]', 'help/languages'],
    ['explanations/[kata]', 'explanations/logical-clocks'],
    ['outage-postmortem/[incident]', 'outage-postmortem/github-2018-10-21'],
    ['publications/[incident]', 'publications/github-2018-10-21'],
    ['auth/[...nextauth]', 'auth/session'],
  ];
}
