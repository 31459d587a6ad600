/** A kata's pictures, from an upload to the learners who may see them. */
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { inMemory, png, svg } from '#content/folder-files/testing/pictures.ts';
import { withClock } from '#domain/clock.ts';
import { addPicturedVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { withdrawKata } from '#server/cohorts/kata/manage.ts';
import { uploadFrom } from '#server/cohorts/kata/upload.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { sessionFor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute } from '#server/testing/exam.ts';
import { browserOf } from '../exam/testing/candidate.ts';
import { homework, ownClass, title } from '../exam/testing/own-class.ts';
import { learnerIn } from '../review/testing/classroom.ts';
import { answerPicture } from './kata-texts.ts';
import { start } from './requests.ts';

withServerDatabase();

const scripted = svg(undefined, '<script>alert(document.cookie)</script>');
const pictures = { task: scripted, opening: png(2), hint: png(3), step: png(4) };
const all = Object.keys(pictures);
const hash = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex');

const stages = ['calm', 'reordering', 'duplicates', 'loss', 'restarts'];
const texts = {
  'prompt.md': '![](task.png)',
  'opening.md': '![](opening.png)',
  'hints.md': '## Look\n\n![](hint.png)\n',
  'steps.md': stages.map((stage) => `## Go\n<!-- stage: ${stage} -->\n\n![](step.png)\n\n`).join(''),
};
const folder = (over = {}) =>
  inMemory([
    ...zebraFolder({}, texts),
    ...Object.entries({ ...pictures, ...over }).map(([name, bytes]) => [`${name}.png`, bytes] as const),
  ]);

async function picturedClass(...[terms]: Parameters<typeof ownClass>) {
  const course = await ownClass(terms);
  const { cohort, slug } = course;
  await addPicturedVersion(database(), cohort, slug, folder());
  const ask = (session: Session | null, minute: number, bytes: Buffer, headers = {}) =>
    withClock(examMinute(minute), () =>
      answerPicture(session, { slug, hash: hash(bytes) }, { headers: new Headers(headers) }),
    );
  const said = async (response: Response) => [response.status, [...response.headers], await response.text()];

  /** The pictures that arrive. Each other one must look as if it did not exist, even to a browser that has a copy. */
  async function seen(session: Session | null, minute = 5): Promise<string[]> {
    const nothing = await said(await ask(session, minute, png(99)));
    const names: string[] = [];
    for (const [name, bytes] of Object.entries(pictures)) {
      const response = await ask(session, minute, bytes, { 'if-none-match': `"${hash(bytes)}"` });
      if (response.status === 304) names.push(name);
      else expect(await said(response)).toEqual(nothing);
    }
    return names;
  }
  return { ...course, ask, seen };
}

const begin = async (learner: Actor, kata: string, mode: string) =>
  expect(await withClock(examMinute(5), () => start(learner, { kata, mode }))).toMatchObject({ kind: 'started' });

it('a learner gets a picture as an inert file of its true type, which no shared cache may keep', async () => {
  const { ada, ask } = await picturedClass(homework);
  const response = await ask(ada.session, 5, scripted);
  expect(Buffer.from(await response.arrayBuffer())).toEqual(scripted);
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-type': 'image/svg+xml',
    'content-security-policy': expect.stringMatching(/^sandbox; default-src 'none';(?!.*script)/),
    'x-content-type-options': 'nosniff',
    'cache-control': 'private, no-cache',
  });
});

it('no picture of a secret exam can be fetched before its start, elsewhere during it, or after the sitting', async () => {
  const { ada, learner, cohort, slug, seen } = await picturedClass({ examHints: false });
  const classmate = browserOf(await learnerIn(cohort), cohort, slug, title);
  expect([await seen(ada.session, -30), await seen(ada.session, 5)]).toEqual([[], []]);
  const { id } = await ada.sit(5);
  expect(await seen(ada.session, 6)).toEqual(['task']);
  expect([await seen(classmate.session, 6), await seen(browserOf(learner, cohort, slug, title).session, 6)]).toEqual([
    [],
    [],
  ]);
  await ada.finish(10, id);
  expect(await seen(ada.session, 11)).toEqual([]);
});

it('an exam with hints has their pictures', async () => {
  const { ada, seen } = await picturedClass({ examHints: true });
  await ada.sit(5);
  expect(await seen(ada.session, 6)).toEqual(['task', 'hint']);
});

it.each([
  ['practice', all],
  ['timed', ['task', 'opening', 'hint']],
  ['from-memory', []],
])('homework in the mode %s has the pictures of the texts that it shows', async (mode, expected) => {
  const { ada, learner, slug, seen } = await picturedClass(homework);
  expect(await seen(ada.session, -30)).toEqual([]);
  await begin(learner, slug, mode);
  expect(await seen(ada.session, 6)).toEqual(expected);
});

it('visitors and other cohorts get none, nor does a learner once the kata is no longer set', async () => {
  const { ada, learner, instructor, cohort, slug, seen } = await picturedClass(homework);
  const other = await picturedClass(homework);
  for (const session of [null, other.ada.session, sessionFor(other.instructor)])
    expect(await seen(session)).toEqual([]);
  await begin(learner, slug, 'practice');
  await database().assignment.updateMany({ where: { cohortId: cohort }, data: { isSet: false } });
  await withdrawKata(instructor, { cohort, kata: slug, withdrawn: true });
  expect([await seen(ada.session), await seen(sessionFor(instructor))]).toEqual([[], all]);
});

it('only managers get the pictures of an earlier version, and of an upload that has not passed', async () => {
  const { ada, instructor, cohort, slug, ask } = await picturedClass(homework);
  await addPicturedVersion(database(), cohort, slug, folder({ task: png(5) }));
  await uploadFrom(instructor, cohort, async () => folder({ task: png(6) }));
  const statuses = (session: Session | null) =>
    Promise.all([scripted, png(5), png(6)].map(async (bytes) => (await ask(session, 5, bytes)).status));
  expect(await statuses(ada.session)).toEqual([404, 200, 404]);
  expect(await statuses(sessionFor(instructor))).toEqual([200, 200, 200]);
});
