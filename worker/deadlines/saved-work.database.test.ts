/** Which saved code an attempt's end judges. Here a source's first word names its verdict. @slow */
import { describe, expect, it } from 'vitest';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { spareSavesMax } from '#domain/work/attempt/spare-drafts.ts';
import { rejudgeDue } from '#domain/work/judging/lost-jobs.ts';
import { applyVerdicts } from '#domain/work/regrade/waiting.ts';
import { findGains } from '#ops/commands/regrade/regrade.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { holding } from '#server/summaries/gradebook/testing/exam-term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata } from '#server/testing/exam.ts';
import { failure, pass } from '#server/testing/stored-work.ts';
import { dueExam } from '#server/work/exam/testing/candidate.ts';
import { bury, type JobRunner } from '../jobs/judge-job.ts';
import { sit } from '../testing/examinee.ts';
import { after, closed, expireAt, queue, save, startedAt, submissionsOf, timed } from '../testing/timed-attempts.ts';

withServerDatabase();

const { starters } = await readKataTexts(kata);
const starter = starters.typescript!;
const ours = internalErrorVerdict({ id: 'ours', kata });
const verdicts: Record<string, Verdict> = {
  right: pass,
  nearly: holding(4),
  half: { ...ours, kind: 'rejected', reason: 'syntax', message: 'Unexpected end of file.' },
  crash: { ...ours, kind: 'crashed', error: 'ReferenceError' },
  begun: { ...ours, kind: 'crashed', error: 'Not written yet', unfinished: true },
  loop: { ...ours, kind: 'exhausted', resource: 'time', limit: 5000 },
  slip: { ...failure, violations: [{ ...failure.violations[0]!, message: 'It rejected with NameError: cons.' }] },
  ours,
};
const grade = async ({ source }: { source: string }) => ({ ...(verdicts[source.split(' ')[0]!] ?? holding(0)), kata });
const judge = { grade, run: grade } as unknown as JobRunner['judge'];

const someExam = () => dueExam({ partial: true });
const examinee = async () => sit(await someExam(), judge);
const many = (word: string, count: number) => Array.from({ length: count }, (_, index) => `${word} ${index}`);

describe.each(['deadline', 'finish'] as const)('at the %s', (end) => {
  it.each([
    ['the starter', starter, ['right']],
    ['the starter and a space', `${starter} `, ['right']],
    ['half a line', 'half', ['right', 'half']],
  ])('a right solution earns its points beside %s in another language', async (_what, other, judged) => {
    const ada = await examinee();
    await ada.type('javascript', 'right');
    await ada.type('typescript', other);
    await ada.end(end);
    expect(await ada.judgeAll()).toEqual(judged);
    expect(await ada.grade()).toMatchObject({ points: 40 });
  });

  it('a right solution earns its points after half a new line, which the editor keeps', async () => {
    const exam = await someExam();
    const ada = await sit(exam, judge);
    await ada.type('python', 'nearly', 'right', 'half a', 'half a line');
    expect(await database().draft.count({ where: { attemptId: ada.id } })).toBe(1);
    await ada.end(end);
    await ada.judgeNext();
    expect(await ada.grade()).toMatchObject({ pending: 'verdict' });
    expect(await ada.judgeAll()).toEqual(['half a line', 'right']);
    expect(await ada.grade()).toMatchObject({ points: 40, pending: undefined });
    expect((await selectOptionalAttempt(asViewer(exam.actor), ada.id))!.work.sources.python).toBe('half a line');
  });
});

it.each([
  ['only the last draft if it merely fails', ['right', 'nearly'], ['nearly']],
  ['only the last draft if it is merely unfinished', ['right', 'begun'], ['begun']],
  ['the draft before an endless loop', ['right', 'loop'], ['loop', 'right']],
  ['the draft before half a name', ['right', 'crash', 'half'], ['half', 'crash', 'right']],
  ['the draft before everything was deleted', ['right', ''], ['right']],
  ['the draft before a reset', ['right', starter], ['right']],
  ['nothing more if no earlier work compiles', [starter, 'half a', 'half a line'], ['half a line']],
  ['the draft before 60 broken saves', ['right', ...many('half', 60)], ['half 59', 'right']],
  ['no draft before ten that crash', ['right', ...many('crash', 11)], ['crash 10', 'crash 9']],
])('the end judges %s', async (_what, saves, judged) => {
  const ada = await examinee();
  await ada.type('typescript', ...saves);
  await ada.end('deadline');
  expect(await ada.judgeAll()).toEqual(judged);
});

it.each(['run', 'runHere'] as const)('the end judges the last run (%s), and five versions at most', async (how) => {
  const ada = await examinee();
  await ada.send(how, 'typescript', 'nearly run');
  await ada.send(how, 'typescript', 'right');
  await ada.type('typescript', 'nearly 1', 'nearly 2', ...many('crash', 4), 'half a', 'half b');
  await ada.end('deadline');
  expect(await ada.judgeAll()).toEqual(['half b', 'crash 3', 'right', 'crash 2', 'nearly 2']);
  expect(await ada.grade()).toMatchObject({ points: 40 });
});

it('a run or a save after the deadline is never judged, and displaces nothing', async () => {
  const exam = await someExam();
  const ada = await sit(exam, judge);
  await ada.send('runHere', 'typescript', 'nearly');
  await ada.type('typescript', 'half');
  await exam.ada.runHere(30.1, ada.id, 'right');
  for (const base of [1, 2]) await exam.ada.save(30.1, ada.id, base, `right ${base}`);
  await ada.end('deadline');
  expect(await ada.judgeAll()).toEqual(['half', 'nearly']);
});

it('the end judges no text twice, nor a draft that a submission overtook', async () => {
  const ada = await examinee();
  await ada.type('python', 'nearly saved');
  await ada.send('submit', 'python', 'nearly sent');
  for (const source of ['nearly', 'wrong']) await ada.send('submit', 'typescript', source);
  await ada.type('typescript', 'nearly', 'half');
  await ada.end('finish');
  expect(await ada.judgeAll()).toEqual(['nearly sent', 'nearly', 'wrong', 'half']);
});

it.each(['before', 'during', 'after'])(
  'half a line that is submitted, and rejected %s the end, falls back',
  async (when) => {
    const ada = await examinee();
    await ada.type('typescript', 'right', 'half');
    await ada.send('submit', 'typescript', 'half');
    const { store } = ada.runner;
    if (when === 'during')
      ada.runner.store = { ...store, finish: (finished) => ada.end('finish').then(() => store.finish(finished)) };
    if (when !== 'after') await ada.judgeNext();
    await ada.end('finish');
    expect(await ada.judgeAll()).toEqual(['half', 'right']);
  },
);

it('half a name that was submitted, and broke a rule, falls back too', async () => {
  const ada = await examinee();
  await ada.type('python', 'right', 'slip');
  await ada.send('submit', 'python', 'slip');
  await ada.judgeNext();
  await ada.end('finish');
  expect(await ada.judgeAll()).toEqual(['slip', 'right']);
});

it('a regrade that settles half a line leaves its fallback to a worker', async () => {
  const ada = await examinee();
  await ada.type('typescript', 'right', 'half');
  await ada.end('deadline');
  const { id } = (await submissionsOf(ada.id))[0]!;
  await bury({ kind: 'submission', id }, ada.runner.store, () => {});
  const scope = { katas: [kata], since: null, signal: new AbortController().signal };
  await findGains({ ...ada.runner, ...scope });
  expect(await applyVerdicts(unrestricted(database(), 'regrade'), [id])).toMatchObject({ settled: 1 });
  await rejudgeDue({
    reader: unrestricted(database(), 'worker'),
    boss: await queue(),
    now: () => new Date('2100-01-01'),
  });
  expect(await ada.judgeAll()).toEqual(['half', 'right']);
});

it('a solution survives so many changes of language that the timeline drops it', async () => {
  const ada = await examinee();
  for (const source of many('wrong', 6))
    for (const language of ['javascript', 'python'] as const) await ada.type(language, source);
  await ada.type('typescript', 'right');
  await ada.type('python', 'wrong');
  await ada.end('deadline');
  expect(await ada.judgeAll()).toContain('right');
});

it('our failure to try an earlier draft leaves the grade open', async () => {
  const ada = await examinee();
  await ada.type('typescript', 'ours', 'half');
  await ada.end('deadline');
  await ada.judgeNext();
  await expect(ada.judgeNext()).rejects.toThrow('the judge failed');
  expect(await ada.grade()).toMatchObject({ pending: 'verdict' });
});

it('a timed attempt keeps a bounded number of spare drafts, until no verdict can need them', async () => {
  const { actor, id } = await timed();
  for (const [index, source] of many('half', spareSavesMax + 3).entries())
    await save(actor, id, after(startedAt, index), source);
  const { store } = (await examinee()).runner;
  const keptAfterSweep = () => store.sweep().then(() => database().spareDraft.count({ where: { attemptId: id } }));
  await expireAt(closed, id);
  expect(await keptAfterSweep()).toBe(spareSavesMax);
  await database().submission.updateMany({ where: { attemptId: id }, data: { state: 'done', verdict: pass } });
  expect(await keptAfterSweep()).toBe(0);
});

it.each([
  ['saves an empty line', [`${starter}\n`], false, 32],
  ['saves a comment', [`// no idea\n${starter}`], false, 32],
  ['submits a comment', [`/* no idea */${starter}`], true, 32],
  ['takes a key back', [`${starter}x`, starter], false, 32],
  ['begins a comment', [`${starter}/`], false, 32],
  ['empties its editor at last', ['right', ''], false, 40],
  ['opens a comment above its solution', ['right', '/* my\nright'], false, 40],
  ['saves wrong code', ['wrong'], false, 0],
  ['submits wrong code', ['wrong'], true, 0],
])('after 32 points, a resit that %s gets the right grade', async (_what, saves, submits, points) => {
  const exam = await someExam();
  const first = await sit(exam, judge);
  await first.type('typescript', 'nearly');
  await first.end('finish');
  await first.judgeAll();
  const window = { opens: '2026-03-01T12:00', closes: '2026-03-01T13:00', sitting: 2 };
  await database().otherWindow.create({
    data: { cohortId: exam.cohort, assignment: kata, accountId: exam.actor.id, ...window },
  });

  const resit = await sit(exam, judge, 120);
  await resit.type('typescript', ...saves);
  if (submits) await resit.send('submit', 'typescript', saves.at(-1)!);
  await resit.end('deadline');
  await resit.judgeAll();
  expect(await resit.grade()).toMatchObject({ points, pending: undefined });
});
