import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import type { DraftState } from './draft-store.ts';
import type { DraftSync } from './draft-sync.ts';
import { SavedState, type StandaloneEnd } from './saved-state.tsx';

const known = { revision: 3, savedAt: null };
const unsaved = { firstAt: 0, lastAt: 0 };
const theirs = { revision: 4, savedAt: 0, tab: 'b', content: { language: null, source: '', prose: null } };
const saving = { kind: 'saving', known, sent: unsaved, changed: null, tries: 0, trouble: null } as const;
const offline = { kind: 'offline', known, unsaved, trouble: { kind: 'unreachable' }, tries: 1, retryAt: 0 } as const;

function shown(sync: DraftSync, inBrowser = true, standalone?: StandaloneEnd, timed = false) {
  const draft = { sync, inBrowser } as DraftState;
  const spans = pageTextOf(
    renderToStaticMarkup(<SavedState draft={draft} standalone={standalone} timed={timed} />),
  ).each('span');
  return { label: spans[1], aloud: spans.at(-1) };
}

test.each<[string, string, DraftSync]>([
  ['No changes', 'before the first save', { kind: 'clean', known: { revision: 0, savedAt: null } }],
  ['Saved', 'after a save', { kind: 'saved', known }],
  ['Unsaved', 'after a change', { kind: 'dirty', known, unsaved }],
  ['Saving', 'during a save', saving],
  ['Offline', 'without a connection', offline],
  ['Offline', 'during a retry', { ...saving, trouble: offline.trouble }],
  ['Not saved', 'after a refusal', { ...offline, trouble: { kind: 'refused', message: 'Sign in.' } }],
  ['Changed elsewhere', 'in a conflict', { kind: 'diverged', known, unsaved, theirs }],
  [
    'Too large',
    'over the limit',
    { kind: 'too-large', known, unsaved: { firstAt: 0, lastAt: 0 }, message: 'Shorten it.' },
  ],
  ['Ended', 'after the attempt', { kind: 'ended', known, unsaved: null }],
  ['Not included', 'if changes missed the end', { kind: 'ended', known, unsaved }],
])('the editor says “%s” %s', (label, _when, sync) => {
  expect(shown(sync).label).toBe(label);
});

test('the editor warns of a browser without a copy only while work is at risk', () => {
  expect(shown(offline, false).label).toBe('No backup');
  expect(shown(saving, false).label).toBe('Saving');
  expect(shown({ kind: 'saved', known }, false).label).toBe('Saved');
});

test('an offline editor mentions the clock only if there is one', () => {
  expect(shown(offline, true, undefined, true).aloud).toBe(
    'Offline. Your work is kept in this browser. The clock is still running.',
  );
  expect(shown(offline).aloud).toBe('Offline. Your work is kept in this browser.');
});
