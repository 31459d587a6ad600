import { randomUUID } from 'node:crypto';
import { afterEach, expect, it, vi } from 'vitest';
import { bodyTooLarge } from '#contract/access/body-limits.ts';
import { sendJob } from './send-job.ts';

afterEach(() => void vi.unstubAllGlobals());

const accepted = { kind: 'accepted', id: randomUUID(), attempt: randomUUID() };
const signedOut = { kind: 'refused', message: 'You’re signed out.' };

it.each([
  ['an acceptance', async () => Response.json(accepted, { status: 202 }), accepted],
  ['a refusal', async () => Response.json(signedOut, { status: 401 }), signedOut],
  ['a proxy’s 413', async () => new Response('<h1>413', { status: 413 }), { kind: 'refused', message: bodyTooLarge }],
  ['a proxy’s error page', async () => new Response('<h1>502', { status: 502 }), { kind: 'unreachable' }],
  ['a lost answer', () => Promise.reject(new TypeError('Failed to fetch')), { kind: 'unreachable' }],
])('the editor understands %s, and sends the job only once', async (_what, respond, answer) => {
  const fetch = vi.fn(respond);
  vi.stubGlobal('fetch', fetch);
  expect(await sendJob('/api/runs', { kata: 'logical-clocks', language: 'typescript', source: '' })).toEqual(answer);
  expect(fetch).toHaveBeenCalledOnce();
});
