/** Requests an address of the access table. */
import { randomUUID } from 'node:crypto';
import type { AccessAnswer } from '#contract/access/addresses.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import { sessionCookie, type TestAccount } from '../data/account.ts';
import type { InstallationUnderTest } from '../installation/installation.ts';
import { levels, pathOf, type Examples } from './examples.ts';

export type Keys = Record<'cookie' | 'read' | 'practise' | 'push', string>;

export async function keysOf(
  site: InstallationUnderTest,
  database: PrismaClient,
  account: TestAccount | null,
): Promise<Keys> {
  if (account === null) return { cookie: '', read: '', practise: '', push: '' };
  const { name, value } = await sessionCookie(site, account);
  return {
    cookie: `${name}=${value}`,
    read: `Bearer ${await someToken(database, account, 'read')}`,
    practise: `Bearer ${await someToken(database, account, 'practise')}`,
    push: `Bearer ${await someToken(database, account, 'push')}`,
  };
}

const pushPath = '/api/v1/cohorts/[id]/katas';

function bodyFor(method: string, path: string, kata: string): object | undefined {
  if (method === 'PUT') return { tab: randomUUID(), base: 1, language: 'typescript', source: '', prose: {} };
  if (/\/(wins|positions)$/.test(path)) return { moves: levels.levels[0]!.shortest };
  // The cohort has this very folder, so no worker needs to check it.
  if (path === pushPath) return { files: Object.fromEntries(zebraFolder()) };
  if (path === '/api/inspections') return { kata, language: 'go', source: '' };
  const isJob = method === 'POST' && /^\/api\/(runs|(v1\/)?submissions)$/.test(path);
  return isJob ? { kata, language: 'typescript', source: '' } : undefined;
}

export interface Asking {
  site: string;
  keys: Keys;
  examples: Examples;
  /** The kata of any code that it sends. */
  kata?: string;
}

/** `text` is a whole page or refusal. For a stream or a download, it stops once the response begins. */
export async function ask(address: string, { site, keys, examples, kata = 'raft-election' }: Asking) {
  const [path, method = 'GET'] = address.split(' ').toReversed() as [string, string?];
  const body = bodyFor(method, path, kata);
  const headers = {
    ...(body && { 'content-type': 'application/json' }),
    cookie: keys.cookie,
    authorization: method === 'GET' ? keys.read : keys[path === pushPath ? 'push' : 'practise'],
    origin: site,
    'accept-encoding': 'identity',
  };
  const sent = body && { body: JSON.stringify(body) };
  const response = await fetch(site + pathOf(path, examples), { method, redirect: 'manual', headers, ...sent });
  const found = { answer: answerOf(response), location: response.headers.get('location') };
  if (!response.ok || response.headers.get('content-type')?.startsWith('text/html'))
    return { ...found, text: await response.text() };
  await response.body?.cancel();
  return { ...found, text: '' };
}

export const takesToken = (address: string): boolean => address.includes(' /api/v1/');

function answerOf({ status, headers }: Response): AccessAnswer | number {
  if (status >= 300 && status < 400)
    return /^(http:\/\/[^/]+)?\/sign-in/.test(headers.get('location')!) ? 'sign-in' : 'elsewhere';
  if (status === 401 || status === 403) return 'refused';
  if (status === 404) return 'not-found';
  return status < 300 ? 'opens' : status;
}
