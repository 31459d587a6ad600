import { expect, test } from 'vitest';
import { folderCircles, longClimbs, type Module, serverCodeInBrowsers } from './rules.ts';

const file = (path: string, imported: string, { directive = '', typeOnly = false } = {}): Module => ({
  path,
  directive,
  imports: [{ specifier: imported, path: imported, typeOnly }],
});
const circles = (...pairs: [string, string][]) => folderCircles(pairs.map((pair) => file(...pair)));

test('an import may climb two folders, but not three', () => {
  const found = longClimbs([file('near.ts', '../../x.ts'), file('far.ts', '../../../x.ts')]);
  expect(found).toEqual([expect.stringContaining('far.ts climbs')]);
});

test('the check names two folders that import each other, even through their subfolders', () => {
  expect(circles(['a/x/1.ts', 'b/2.ts'], ['b/y/3.ts', 'a/4.ts'])).toEqual([
    'a and b import each other:\n  a/x/1.ts → b/2.ts\n  b/y/3.ts → a/4.ts',
  ]);
});

test('the check finds a circle of three folders, and one between a folder and its subfolder', () => {
  expect(circles(['a/1.ts', 'b/2.ts'], ['b/3.ts', 'c/4.ts'], ['c/5.ts', 'a/6.ts'])[0]).toMatch(/^a and b and c /);
  expect(circles(['a/1.ts', 'a/b/2.ts'], ['a/b/3.ts', 'a/4.ts'])[0]).toMatch(/^a\/\* and a\/b /);
});

test('imports that run one way, stay in a folder or come from a test make no circle', () => {
  const down: [string, string][] = [
    ['a/1.ts', 'b/1.ts'],
    ['a/2.ts', 'c/1.ts'],
    ['b/1.ts', 'c/1.ts'],
  ];
  expect(circles(...down, ['c/1.ts', 'c/2.ts'], ['c/1.test.ts', 'a/1.ts'])).toEqual([]);
});

test('a client component may use the server’s types and actions, but none of its other code', () => {
  const client = { directive: 'use client' };
  const query = 'app/_server/query.ts';
  const found = serverCodeInBrowsers([
    file('app/page.tsx', query),
    file('app/table.tsx', query, { ...client, typeOnly: true }),
    file('app/form.tsx', 'app/_server/actions.ts', client),
    file('app/_server/actions.ts', query, { directive: 'use server' }),
    file('app/button.tsx', 'app/label.ts', client),
    file('app/label.ts', query),
  ]);
  expect(found).toEqual([`Browsers load app/label.ts, but it imports ${query}, which is server-only.`]);
});
