// @slow
/** A navigation renders only the segments that change, so no page may leave the gate to its layout. */
import { randomUUID } from 'node:crypto';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { addresses } from '#contract/access/addresses.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { cohortOf } from '#server/work/review/testing/classroom.ts';
import { addressOf } from './testing/address-of.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const app = join(import.meta.dirname, '../../..');
const pages = globSync('**/page.tsx', { cwd: app }).flatMap((file) => {
  const address = addressOf(file.replaceAll('\\', '/'));
  return address === null || addresses[address]!.duringExam.includes('waiting') ? [] : [{ address, file }];
});

const kata = 'logical-clocks';
const known: Record<string, string> = {
  kata,
  assignment: kata,
  slug: kata,
  guide: 'editor',
  incident: 'github-2018-10-21',
};
const paramsOf = (address: string): Record<string, string> =>
  address === '/concepts/[id]'
    ? { id: 'quorums' }
    : Object.fromEntries(address.matchAll(/(?<=\[)\w+/g).map(([name]) => [name, known[name] ?? randomUUID()]));

const toExam = { digest: expect.stringContaining(';/exam;') };

it.each(pages)(
  '$address leads to the exam without its layouts, and its title reads nothing',
  async ({ address, file }) => {
    vi.spyOn(console, 'error').mockReturnValue();
    const { default: page, generateMetadata } = await import(join(app, file));
    const params = paramsOf(address);
    // The exam's own session passes more gates, so it tries all but the exam's pages.
    const session = addresses[address]!.duringExam.includes('seated') ? { sessionId: randomUUID() } : {};
    const examinee = await someActor(true);
    await storeSitting(examinee, await cohortOf(), session);
    await expect(readPage(page, examinee, { params })).rejects.toMatchObject(toExam);
    const statements = await statementsOf(async () => {
      const title = generateMetadata?.({ params: Promise.resolve(params), searchParams: Promise.resolve({}) });
      await Promise.allSettled([title]);
    });
    expect(statements.filter((text) => !text.includes('as seat'))).toEqual([]);
  },
);
