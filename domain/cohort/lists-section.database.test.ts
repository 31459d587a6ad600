import { expect, test } from 'vitest';
import { listsSection } from '#contract/roster/sections.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { listsSectionSql } from './lists-section.ts';

withServerDatabase();

async function expectListed(cell: string, name: string, lists: boolean): Promise<void> {
  const condition = listsSectionSql(Prisma.sql`${cell}`, Prisma.sql`${name}`);
  expect(await database().$queryRaw`select ${condition} as lists`, cell).toEqual([{ lists }]);
  expect(listsSection(cell, name), cell).toBe(lists);
}

test.for([', ', ',', '; ', '|', ' / ', ' and ', ', and ', ' & ', ' und ', ' et ', ' y ', ' и ', '、'])(
  'pages and queries find each section in a list joined by %j',
  async (separator) => {
    const names = ['Group e', 'Law and Ethics', 'Mon, 10:00', 'C++ (a.*', '1'];
    for (const name of names) await expectListed(names.join(separator), name, true);
  },
);

test('pages and queries take no fragment of a name for a section', async () => {
  for (const cell of ['Lab 10', 'Old Lab 1', 'Lab 1b, Lab 2', 'Lab 1 android', ''])
    await expectListed(cell, 'Lab 1', false);
  await expectListed('Lab 1, ', '', false);
});

test('pages and queries take no slash between digits for a separator', async () => {
  for (const name of ['2', 'Lab 1']) await expectListed('Lab 1/2', name, false);
  for (const name of ['Lab 1/2', 'Lab 3']) await expectListed('Lab 1/2/Lab 3', name, true);
});
