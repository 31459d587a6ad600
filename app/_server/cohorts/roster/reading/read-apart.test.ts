import { expect, it } from 'vitest';
import { readApart } from './read-apart.ts';

it('an import reads a file in the chosen encoding, and a pasted text', async () => {
  const base64 = Buffer.from('Zo\xeb;zoe@example.test', 'latin1').toString('base64');
  const reads = await Promise.all([
    readApart({ kind: 'file', base64 }, { encoding: 'windows-1251' }),
    readApart({ kind: 'text', text: 'Zoë <zoe@example.test>' }),
  ]);
  expect(reads).toMatchObject([
    { reading: { rows: [{ row: 1, name: 'Zoл', email: 'zoe@example.test' }], guessed: 'windows-1251' } },
    { reading: { rows: [{ row: 1, name: 'Zoë', email: 'zoe@example.test' }], guessed: null } },
  ]);
}, 60_000);

it('an import that runs out of time asks for another try, and the next one works', async () => {
  const list = { kind: 'text', text: 'ada@example.test' } as const;
  expect(await Promise.all([readApart(list, {}, 1), readApart(list)])).toMatchObject([
    { kind: 'refused', message: expect.stringContaining('may be busy. Wait a minute and try again') },
    { kind: 'read' },
  ]);
}, 60_000);
