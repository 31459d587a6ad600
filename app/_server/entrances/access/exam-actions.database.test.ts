// @slow
import { randomUUID } from 'node:crypto';
import { beforeAll, expect, it, vi } from 'vitest';
import { examRoles, roles, type ExamRole } from '#contract/access/roles.ts';
import { serverActions } from '#contract/access/server-actions.ts';
import { mailEnvironment, readSmtpUrl } from '#contract/installation/mail-settings.ts';
import { database } from '#server/database.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import { closedByExam, examIsElsewhere } from '#server/requests/session/caller.ts';
import { sessionCookie } from '#server/requests/session/session-cookie.ts';
import { openToken, sealToken } from '#server/requests/session/session-token.ts';
import { jar } from '#server/testing/browser.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata } from '#server/testing/exam.ts';
import { compareCopy, endAttempt, openHint } from '#server/work/attempt/actions.ts';
import { requestRun, submitSolution } from '#server/work/submission/actions.ts';
import { calls } from './testing/calls.ts';
import { outcomeOf } from './testing/effect.ts';
import { endSitting, sittingNow } from './testing/exam-calls.ts';
import { secret, someScene } from './testing/scene.ts';

const sent = vi.hoisted(() => new Headers());
vi.mock('next/cache', () => ({ refresh: () => undefined }));
vi.mock('next/headers', async () => ({ ...(await import('#server/testing/browser.ts')), headers: async () => sent }));

withServerDatabase();

beforeAll(() => {
  process.env['NEXTAUTH_SECRET'] = secret;
  Object.assign(process.env, mailEnvironment(readSmtpUrl('smtp://127.0.0.1')));
});

type Name = keyof typeof serverActions;
const names = Object.keys(serverActions) as Name[];
const passedBy = (some: readonly ExamRole[]) =>
  names.filter((name) => serverActions[name].duringExam.join() === some.join());

/** Somebody who could call the action sits an exam in a further cohort. */
async function someExaminee(name: Name) {
  const scene = await someScene(roles[serverActions[name].indexOf('done', 1)] ?? 'owner');
  const session = (await openToken(scene.cookie!, secret))!;
  const { id: cohort } = await database().cohort.create({ data: { name: 'Examining', joinCode: randomUUID() } });
  const sitting = await sittingNow(session.accountId, cohort, { sessionId: session.id });
  sent.set('authorization', `Bearer ${await someToken(database(), { id: session.accountId }, 'practise')}`);
  async function callAs(role: ExamRole, call = () => calls[name](scene)) {
    jar.clear();
    const id = role === 'waiting' ? randomUUID() : session.id;
    if (role !== 'token') jar.set(sessionCookie().name, await sealToken({ ...session, id }, secret));
    return outcomeOf(call());
  }
  return { sitting, callAs };
}

it.each(passedBy([]))('%s says that an exam closes it, and works again afterwards', async (name) => {
  const { sitting, callAs } = await someExaminee(name);
  // The page checks a quotation in the background, and shows no reason.
  const wordless = name === 'publication/checkQuotation' ? ['later'] : [];
  expect((await callAs('straying')).said).toBeOneOf(['/exam', closedByExam.message, ...wordless]);
  expect((await callAs('waiting')).said).toBeOneOf(['/exam', examIsElsewhere.message, ...wordless]);
  expect((await callAs('token')).effect).not.toBe('done');
  await endSitting(sitting);
  const { effect, said } = await callAs('straying');
  expect(said).not.toBe('/exam');
  expect(effect).toBe(serverActions[name].includes('done') ? 'done' : 'refused');
});

const solution = { kata: examKata, language: 'typescript', source: 'export {};' } as const;

/** The calls that are about the sitting itself. */
const seatedCalls: Partial<Record<Name, (attempt: string) => Promise<unknown>>> = {
  'attempt/compareCopy': (attempt) => compareCopy({ attempt, source: 'a copy', prose: null }),
  'attempt/endAttempt': (attempt) => endAttempt({ attempt, as: 'handed-in' }),
  'attempt/openHint': (attempt) => openHint({ attempt, hint: 1 }),
  'submission/requestRun': (attempt) => requestRun({ ...solution, attempt }),
  'submission/submitSolution': (attempt) => submitSolution({ ...solution, attempt }),
};

it.each(passedBy(['seated']))('%s works only on the exam’s attempt, and only in its session', async (name) => {
  const { sitting, callAs } = await someExaminee(name);
  const onSitting = () => seatedCalls[name]!(sitting);
  expect((await callAs('straying')).effect).toBe('refused');
  expect((await callAs('waiting', onSitting)).effect).toBe('refused');
  expect((await callAs('token', onSitting)).effect).toBe('refused');
  expect((await callAs('seated', onSitting)).effect).toBe('done');
  await endSitting(sitting);
  expect((await callAs('waiting')).effect).toBe('done');
});

it.each(passedBy(examRoles))('%s stays open during an exam', async (name) => {
  const { callAs } = await someExaminee(name);
  for (const role of ['straying', 'waiting', 'token'] as const)
    expect((await callAs(role)).said).not.toBeOneOf(['/exam', closedByExam.message, examIsElsewhere.message]);
});
