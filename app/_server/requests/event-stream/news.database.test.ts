import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import type { PieceOfNews } from '#contract/job/queue.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database, databaseUrl } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { listening } from '#server/testing/streams.ts';
import { createNews, siteNews } from './news.ts';

withServerDatabase();

const tell = (payload: string): Promise<unknown> => database().$executeRaw`select pg_notify('judging', ${payload})`;
const connections = async (): Promise<number> => {
  const [row] = await database().$queryRaw<{ count: number }[]>`
    select count(*)::int as count from pg_stat_activity where application_name = 'quorum-dojo news' and datname = current_database()`;
  return row!.count;
};

it('all listeners get news over one connection, even after it was lost, until they leave', async () => {
  const lines: string[] = [];
  const news = createNews(databaseUrl(), (line) => lines.push(line));
  expect(await connections()).toBe(0);
  const heard: (PieceOfNews | null)[][] = [[], []];
  const offs = heard.map((list) => news.subscribe((piece) => list.push(piece)));
  await eventually(() => expect(heard).toEqual([[null], [null]]));
  expect(await connections()).toBe(1);

  const first = { kind: 'submission' as const, id: randomUUID() };
  await tell('not json');
  await tell(JSON.stringify({ kind: 'submission', id: 'not an id' }));
  await tell(JSON.stringify(first));
  await eventually(() =>
    expect(heard).toEqual([
      [null, first],
      [null, first],
    ]),
  );

  offs[1]!();
  await database().$queryRaw`select pg_terminate_backend(pid) from pg_stat_activity
    where application_name = 'quorum-dojo news' and datname = current_database()`;
  // Notifications sent meanwhile are lost, so every listener is told to read again.
  await eventually(() => expect(heard[0]).toEqual([null, first, null]));
  const second = { kind: 'run' as const, id: randomUUID() };
  await tell(JSON.stringify(second));
  await eventually(() => expect(heard[0]).toEqual([null, first, null, second]));
  expect(heard[1]).toEqual([null, first]);
  expect(lines.join()).toContain('the database connection was lost');

  await news.close();
  await eventually(async () => expect(await connections()).toBe(0));
});

it('a listener for one id hears nothing about others', async () => {
  const news = createNews(databaseUrl());
  const own = randomUUID();
  const other = randomUUID();
  const heard: (string | null)[] = [];
  news.subscribe(() => {}, own)();
  news.subscribe((piece) => heard.push(piece && piece.id), own);
  await eventually(() => expect(heard).toEqual([null]));
  for (const id of [other, own]) await tell(JSON.stringify({ kind: 'attempt', id }));
  await eventually(() => expect(heard).toEqual([null, own]));
  await news.close();
});

it('news of a draft reaches its attempt’s listeners, and not every waiting page', async () => {
  const news = createNews(databaseUrl());
  const ended = { kind: 'attempt', id: randomUUID() };
  const saved = { ...ended, draft: { revision: 1, tab: randomUUID(), savedAt: 0 } };
  const own: unknown[] = [];
  const general: unknown[] = [];
  news.subscribe((piece) => own.push(piece), ended.id);
  news.subscribe((piece) => general.push(piece));
  await eventually(() => expect(own).toEqual([null]));
  for (const piece of [saved, ended]) await tell(JSON.stringify(piece));
  await eventually(() => expect(own).toEqual([null, saved, ended]));
  expect(general).toEqual([null, ended]);
  await news.close();
});

it('a whole hall’s drafts reach another site, although one notification holds only 8,000 bytes', async () => {
  const sender = createNews(databaseUrl());
  const draft = { revision: 1, tab: randomUUID(), savedAt: 0 };
  const pieces = Array.from({ length: 300 }, (): PieceOfNews => ({ kind: 'attempt', id: randomUUID(), draft }));
  const heard: unknown[] = [];
  await listening();
  for (const piece of pieces) {
    siteNews().subscribe((news) => heard.push(news), piece.id);
    sender.sendSoon(piece);
  }
  await eventually(() => expect(heard).toEqual(pieces));
  await sender.close();
});
