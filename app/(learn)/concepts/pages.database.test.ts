// @slow
import { expect, it, vi } from 'vitest';
import { glossary } from '#content/concepts/glossary.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { startClock } from '#server/work/level/testing/player.ts';
import LearnPage from '../learn/page.tsx';
import ConceptPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

it('Learn leads from every concept to a kata, and has an anchor for each kata’s levels', async () => {
  const page = await readPage(LearnPage, await someActor());
  for (const { id, name, startWith } of glossary) {
    expect(page.targets.slice(page.targets.indexOf(`/concepts/${id}`)).slice(0, 2), name).toEqual([
      `/concepts/${id}`,
      `/katas/${startWith}`,
    ]);
  }
  for (const kata of ['raft-election', 'raft-log', 'idempotent-payments']) expect(page.html).toContain(`id="${kata}"`);
});

it('every concept leads to its first kata, and has a picture and outages only if it names them', async () => {
  const learner = await someActor();
  for (const { id, startWith, pictureFrom, incidents } of glossary) {
    const page = await readPage(ConceptPage, learner, { params: { id } });
    expect(page.targets, id).toEqual(
      expect.arrayContaining([`/katas/${startWith}`, ...incidents.map((slug) => `/katas/outage-postmortem/${slug}`)]),
    );
    expect(page.each('figure'), id).toHaveLength(pictureFrom ? 1 : 0);
    expect(page.each('h2').includes('Outages that show it'), id).toBe(incidents.length > 0);
  }
});

it('a concept shows its kata’s example, unless an attempt from memory hides that kata', async () => {
  const learner = await someActor();
  const read = (id: string) => readPage(ConceptPage, learner, { params: { id } });
  const page = await read('consensus');
  expect(page.text).toMatch(/A promise stops a rival.*Next event.*Write it yourself in the kata Paxos/);
  expect(page.text).toMatch(/Katas that show it Raft leader election Start here ?Make servers agree/);

  await startClock(learner, 'paxos', 'from_memory');
  const { html, targets } = await read('consensus');
  expect(html).not.toMatch(/A promise stops a rival|ballot/);
  expect(targets).toContain('/katas/paxos');
  expect((await read('quorums')).each('figure')).toHaveLength(1);
});
