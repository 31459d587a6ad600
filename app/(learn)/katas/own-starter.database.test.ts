/** What a learner gets of a kata whose author wrote its starters, and what a new version may do to them. */
import { expect, it, vi } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute } from '#server/testing/exam.ts';
import { selectKataTexts } from '#server/work/attempt/kata-texts.ts';
import { start } from '#server/work/attempt/requests.ts';
import { refusal } from '#server/work/exam/testing/candidate.ts';
import { homework, ownClass } from '#server/work/exam/testing/own-class.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const typescript = 'export class Node {} // Mend the zebra.\n';
const python = 'def count(herd):\n    if herd:\n        tally(herd)\n        save(herd)\n';
const withStarters = (files: Record<string, string> = { 'starter.ts': typescript, 'starter.py': python }) =>
  zebraFolder({}, files);
const soon = <Answer>(act: () => Promise<Answer>) => withClock(examMinute(1), act);

it('homework offers, starts and takes only the languages with a starter', async () => {
  const { learner, slug, ada } = await ownClass(homework, withStarters());
  expect((await soon(() => selectKata(learner, slug)))!.languages).toEqual(['typescript', 'python']);
  const starting = (language: string) => soon(() => start(learner, { kata: slug, mode: 'timed', language }));
  expect(await starting('javascript')).toMatchObject(refusal('has no starter in JavaScript'));
  expect(await starting('typescript')).toMatchObject({ attempt: { work: { sources: { typescript } } } });
  expect(await soon(() => selectKataTexts(learner, slug))).toMatchObject({ starters: { typescript, python } });
  expect(await ada.submit(2, undefined, 'code', { language: 'javascript' })).toMatchObject(refusal('doesn’t support'));
});

it('an exam starts only in those languages, even while its kata is secret', async () => {
  const { ada } = await ownClass({}, withStarters());
  expect(await ada.start(1, { language: 'javascript' })).toMatchObject(refusal('doesn’t accept JavaScript'));
  const { exam, work } = await ada.sit(1, { language: 'python' });
  expect([exam!.languages, work.sources]).toEqual([['typescript', 'python'], { typescript }]);
});

it('an attempt from memory hides the starter, as it hides the task', async () => {
  const { learner, slug } = await ownClass(homework, withStarters());
  const started = await soon(() => start(learner, { kata: slug, mode: 'from-memory' }));
  const all = JSON.stringify([started, await soon(() => selectKataTexts(learner, slug))]);
  expect(all).toContain('export class Node');
  expect(all).not.toMatch(/Mend the zebra|herd/);
});

it('an exam’s end submits no untouched starter, but a repair that only indents Python otherwise', async () => {
  for (const [source, submissions] of [
    [`${python}\n`, 0],
    [python.replace('        save', '    save'), 1],
  ] as const) {
    const { ada } = await ownClass({}, withStarters());
    const { id } = await ada.sit(1);
    await ada.save(2, id, 0, source, { language: 'python' });
    await ada.finish(3, id);
    expect(await database().submission.count({ where: { attemptId: id } })).toBe(submissions);
  }
});

it('an open attempt keeps its starter when a new version brings another', async () => {
  const { learner, slug } = await ownClass(homework, withStarters({ 'starter.ts': typescript }));
  await soon(() => start(learner, { kata: slug, mode: 'timed' }));
  expect(await addOwnVersion(database(), slug, withStarters())).toMatchObject({ changesContract: false });
  const other = withStarters({ 'starter.ts': '// Another bug.', 'starter.py': python });
  expect(await addOwnVersion(database(), slug, other)).toMatchObject({ changesContract: true });
  expect((await soon(() => selectOpenAttempt(asViewer(learner), slug)))!.work.sources).toEqual({ typescript });
});

it('a new version may drop no language once a learner has begun, nor an assignment’s only one', async () => {
  const { learner, slug } = await ownClass({ ...homework, languages: ['python'] }, withStarters());
  const adding = (files: Record<string, string>) => addOwnVersion(database(), slug, withStarters(files));
  expect(await adding({ 'starter.ts': typescript })).toMatchObject(refusal('takes only Python'));
  await soon(() => start(learner, { kata: slug, mode: 'timed' }));
  expect(await adding({ 'starter.py': python })).toMatchObject(refusal('may have work in TypeScript'));
  expect(await adding({})).toMatchObject({ kind: 'added' });
});
