import { beforeEach, expect, it } from 'vitest';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { fileLimitBytes, type Report } from '#contract/text/saved-report.ts';
import { keepText, removeText, undoDepth, undoText } from '#domain/publication/keep-text.ts';
import { filler, github, page, reportOf } from '#domain/publication/testing/reports.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { isStored, listPublications, selectOptionalPublication, verbatimOf } from './queries.ts';
import { answerUpload } from './upload.ts';

withServerDatabase();
beforeEach(async () => {
  await database().publisherText.deleteMany();
  await database().publisherTextUndo.deleteMany();
});

const { slug } = github;
const keep = (report: Report, by: string | null = null) =>
  keepText(database(), { incident: github, report, by, confirmed: false });
const undo = async (seen?: number) => (await undoText(database(), slug, null, seen)).message;
const row = () => database().publisherText.findFirst();

async function upload(body: string, { query = '', site = 'same-origin', incident = slug } = {}): Promise<Response> {
  const request = new Request(`http://127.0.0.1/?${query}`, {
    method: 'POST',
    body,
    headers: { 'sec-fetch-site': site },
  });
  return answerUpload(await someActor(true), incident, request);
}

it('the site checks quotations once a file is uploaded, and marks them not checked before', async () => {
  expect(await verbatimOf(await someActor(), slug, 'nobody knew why')).toBe('not-checked');
  const message = 'Stored “Report”, 104 words, for GitHub, October 21 post-incident analysis.';
  expect(await (await upload(page(filler), { query: 'confirmed=true' })).json()).toEqual({ kind: 'done', message });
  expect(await verbatimOf(await someActor(), slug, 'nobody knew why')).toBe('held');
  expect(await verbatimOf(await someActor(), slug, 'everybody knew why')).toBe('not-found');
  expect(await database().change.findMany()).toMatchObject([{ kind: 'text-imported', byName: 'Somebody' }]);
});

it('the site keeps the stored text if an upload is refused or doubted', async () => {
  await keep(reportOf(1000));
  const before = await row();
  expect(await (await upload('Too short.')).json()).toMatchObject({ kind: 'refused' });
  expect(await (await upload(filler)).json()).toMatchObject({ kind: 'doubted', stored: '“Report”, 1,000 words' });
  expect((await upload(filler, { site: 'cross-site' })).status).toBe(403);
  expect((await upload(filler, { incident: 'constructor' })).status).toBe(404);
  expect((await upload('a'.repeat(fileLimitBytes + 1))).status).toBe(413);
  expect(await row()).toEqual(before);
});

it('an operator undoes removals and imports in reverse order, with their authors and dates', async () => {
  await keep(reportOf(400, 'First'), (await someActor(true)).id);
  const first = await row();
  await keep(reportOf(500, 'Second'));
  await removeText(database(), slug, null);
  expect(await isStored(await someActor(), slug)).toBe(false);
  expect(await undo()).toBe('Restored “Second”, 500 words.');
  await undo();
  expect(await row()).toEqual(first);
  await undo();
  expect(await isStored(await someActor(), slug)).toBe(false);
  expect(await undo()).toBe('There is nothing to undo for this incident.');
});

it('the site refuses an undo from a page that missed the latest import', async () => {
  await keep(reportOf(400));
  const seen = (await listPublications(await someActor(true))).find(({ stored }) => stored)!.undoStep!;
  await keep(reportOf(500));
  expect(await undo(seen)).toContain('has changed since the page loaded');
  expect(await row()).toMatchObject({ words: 500 });
});

it('the site keeps ten distinct steps to undo, even after simultaneous imports', async () => {
  for (const base of [400, 500, 600, 700]) await Promise.all([1, 2, 3].map((more) => keep(reportOf(base + more))));
  const steps = await database().publisherTextUndo.findMany();
  expect(new Set(steps.map(({ words }) => words)).size).toBe(undoDepth);
});

it('the site protects and restores a text that an earlier version stored', async () => {
  await database().publisherText.create({
    data: { incident: slug, text: Buffer.from(reportOf(900).text), importedAt: new Date() },
  });
  expect(await keep(reportOf(400))).toMatchObject({ kind: 'doubted' });
  await keep(reportOf(800));
  expect(await undo()).toBe('Restored an untitled text, 900 words.');
});

it('only operators see the stored reports', async () => {
  const operator = await someActor(true);
  const learner = await someActor();
  await keep(reportOf(400), operator.id);
  const rows = await listPublications(operator);
  expect(rows.map(({ incident }) => incident)).toEqual(incidents.map((incident) => incident.slug));
  expect(rows.flatMap(({ stored }) => stored ?? [])).toEqual([
    { at: expect.any(Date), by: 'Somebody', title: 'Report', words: 400 },
  ]);
  expect(await selectOptionalPublication(operator, slug)).toMatchObject({ text: reportOf(400).text });
  await expect(listPublications(learner)).rejects.toThrow('Only an operator');
  await expect(selectOptionalPublication(learner, slug)).rejects.toThrow('Only an operator');
});
