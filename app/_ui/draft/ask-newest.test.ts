import { expect, test } from 'vitest';
import type { NewestDraft } from '#contract/attempt/newest-draft.ts';
import { readNewest } from './ask-newest.ts';

const tab = '01999999-0000-7000-8000-000000000000';
const draft = { revision: 4, tab, language: null, source: '', prose: { sentence: 'One.' }, savedAt: 9 };
const attempt: NewestDraft['attempt'] = {
  state: { kind: 'open' },
  deadlineAt: 60_000,
  minutesGranted: [],
  draft: null,
  current: null,
};
const work: NewestDraft['work'] = {
  language: 'javascript',
  sources: { javascript: 'js', typescript: 'ts' },
  prose: null,
};
const read = (status: number, body: unknown) => readNewest(status, body, 'typescript');

test('an attempt’s newest draft comes with its state and the work in every language', () => {
  const code = { ...draft, language: 'javascript', source: 'js', prose: null };
  expect(read(200, { draft: code, work, attempt })).toEqual({
    kind: 'known',
    draft: { revision: 4, tab, savedAt: 9, content: { language: 'javascript', source: 'js', prose: null } },
    work,
    attempt,
  });
  expect(read(200, { draft: null, work, attempt })).toEqual({ kind: 'nothing', attempt });
});

test('the editor recognises a standalone draft, and a text that was already submitted', () => {
  expect(read(200, draft)).toMatchObject({ kind: 'known', work: { prose: { sentence: 'One.' } }, attempt: null });
  expect(read(410, null)).toEqual({ kind: 'ended' });
});

test('a server error leaves the request for the newest draft unanswered, but a refusal settles it', () => {
  for (const status of [429, 500, 502, 503]) expect(read(status, null)).toEqual({ kind: 'unanswered' });
  expect(read(200, { a: 'captive portal' })).toEqual({ kind: 'unanswered' });
  for (const status of [401, 403, 404]) expect(read(status, null)).toEqual({ kind: 'nothing', attempt: null });
});
