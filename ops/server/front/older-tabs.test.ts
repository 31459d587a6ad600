import { expect, test } from 'vitest';
import { reloadFirst } from '#contract/site/build.ts';
import { refusalOfOlderTab } from './older-tabs.ts';

const build = { id: 'new', actionIds: new Set(['40aa']), olderTabScript: '/older-tab.js' };

const call = (id: string, body: string, type = 'text/plain') =>
  refusalOfOlderTab(build, { 'next-action': id, 'content-type': type }, Buffer.from(body));

async function post(fields: Record<string, string>, id?: string) {
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.set(name, value);
  const sent = new Response(form);
  const headers = { 'next-action': id, 'content-type': sent.headers.get('content-type')! };
  return refusalOfOlderTab(build, headers, Buffer.from(await sent.text()));
}

test('the front passes on this build’s actions, and posts that call none', async () => {
  expect(await call('40aa', '[]')).toBeNull();
  expect(await post({ '$ACTION_1:0': '{"id":"40aa"}' })).toBeNull();
  expect(await post({ name: 'Ada' })).toBeNull();
});

test('an older form gets its text back, but no password', async () => {
  const refusal = await post({ _1_name: '$1 Zoë', _1_password: 'secret', _1_$ACTION_KEY: 'k', 0: '["$K1"]' }, '60bb');
  expect(refusal?.text).toContain(`{"kind":"refused","message":"${reloadFirst}","values":{"name":"$$1 Zoë"}}`);
});

test('an older call with any body is told to reload', async () => {
  for (const type of ['text/plain', 'multipart/form-data; boundary=x'])
    expect((await call('40bb', '[{', type))?.text).toContain(`"message":"${reloadFirst}"`);
});

test('an older form without scripts is told in plain text', async () => {
  const told = { status: 409, text: expect.stringMatching(/^The site has been updated/) };
  expect(await post({ '$ACTION_1:0': '{"id":"60bb","bound":"$@1"}' })).toEqual(told);
  expect(await post({ $ACTION_ID_60bb: '' })).toEqual(told);
});

test('an older tab’s hint gets an error, so that it stays queued', async () => {
  expect(await call('40bb', '[{"hint":1,"openedMsAgo":5}]')).toEqual({ status: 409, text: reloadFirst });
});
