import { expect, test } from 'vitest';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { ServerDraft } from './draft-sync.ts';
import type { LocalCopy } from './local-copy.ts';
import { newestHere, savedNow, type SavedWork } from './newest-known.ts';

const draft = (revision: number, source: string): ServerDraft => ({
  revision,
  tab: 'somebody',
  savedAt: revision,
  content: { language: 'typescript', source, prose: null },
});
const saved = (revision: number, source: string): SavedWork => ({
  server: draft(revision, source),
  work: {
    language: 'typescript',
    sources: { typescript: source, javascript: 'as it was' },
    prose: { argument: 'old' },
  },
});
const page = saved(3, 'when the page was made');
const copy = (base: number, changes: Partial<LocalCopy> = {}): LocalCopy => ({
  tab: 'here',
  base,
  unsaved: false,
  changedAt: 7_000,
  language: 'javascript',
  sources: { javascript: `revision ${base}` },
  prose: null,
  beside: [],
  ...changes,
});
const open: AttemptNews = { state: { kind: 'open' }, deadlineAt: null, minutesGranted: [], draft: null, current: null };

test('the server’s current answer overrules the page and this browser', () => {
  const { server, work } = saved(5, 'newest');
  const newest = { kind: 'known', draft: server!, work, attempt: open } as const;
  expect(savedNow(newest, page, [copy(9)])).toEqual({ server, work, stale: false });
});

test('the browser’s last saved revision overrules an old page if the server is silent', () => {
  const opened = savedNow({ kind: 'unanswered' }, page, [copy(4), copy(6), copy(5)]);
  expect(opened).toMatchObject({ stale: true, server: { revision: 6, savedAt: 7_000 } });
  expect(opened.work).toEqual({
    language: 'javascript',
    sources: { typescript: 'when the page was made', javascript: 'revision 6' },
    prose: { argument: 'old' },
  });
});

test('neither an unsaved copy nor an older revision overrules the page', () => {
  expect(newestHere(page, [copy(8, { unsaved: true }), copy(3), copy(2)])).toBe(page);
});

test('the page’s draft counts as stale only if the server returns neither a draft nor the attempt', () => {
  const empty = { ...page, server: null };
  expect(savedNow({ kind: 'nothing', attempt: open }, empty, [])).toEqual({ ...empty, stale: false });
  expect(savedNow({ kind: 'nothing', attempt: null }, page, [])).toEqual({ ...page, stale: true });
});
