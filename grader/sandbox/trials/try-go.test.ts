import { expect, test } from 'vitest';
import { judge } from '../testing/shared-judge.ts';
import { tryGo } from './try-go.ts';

// The hostile programs try the same walls.
test('the doctor finds that Go runs, and that its imports, files and memory are restricted @go @full', async () => {
  expect(await tryGo((request) => judge.run(request))).toMatchObject(
    ['Go runs', 'Go’s imports', 'Go’s files', 'Go’s memory'].map((name) => ({ name, holds: true })),
  );
});

test('the doctor tries nothing further if Go does not run', async () => {
  const failed = {
    kind: 'internal-error',
    id: '1',
    kata: 'raft-election',
    seed: 1,
    elapsedMs: 0,
    console: '',
  } as const;
  expect(await tryGo(() => Promise.resolve(failed))).toMatchObject([{ name: 'Go runs', holds: false }]);
});
