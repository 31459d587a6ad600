import { expect, it } from 'vitest';
import { conceptIds } from '#content/concepts/concept.ts';
import { introduction } from '#content/spotting/introduction.ts';
import { newPerDay } from '#content/spotting/next-stories.ts';
import { findStory } from '#content/spotting/stories/stories.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { answerStory } from './answer.ts';
import { selectAccuracy, selectSpotting } from './queries.ts';

withServerDatabase();

const monday = new Date('2026-11-23T09:00:00Z');
const later = (minutes: number) => new Date(monday.getTime() + minutes * 60_000);

/** A new learner's first question, with its right answer and a wrong one. */
async function firstQuestion(actor: { id: string }) {
  const spotting = await withClock(monday, () => selectSpotting(actor));
  if (spotting.kind !== 'question') throw new Error('Somebody new has nothing to do.');
  const right = [...findStory(spotting.question.id)!.concepts];
  const wrong = conceptIds.filter((id) => !right.includes(id)).slice(0, 1);
  return { spotting, id: spotting.question.id, right, wrong };
}

it('the drill sends the story and how many to pick, and nothing of the answer', async () => {
  const { spotting } = await firstQuestion(await someActor());
  expect(Object.keys(spotting.question).sort()).toEqual(['id', 'picks', 'text']);
});

it('the drill reveals what the story shows after an answer, and asks another one', async () => {
  const actor = await someActor();
  const { id, right } = await firstQuestion(actor);
  expect(await withClock(monday, () => answerStory(actor, { vignette: id, picked: right }))).toMatchObject({
    kind: 'answered',
    right: true,
    earlier: false,
    shown: right,
    wrong: [],
  });
  expect(await withClock(later(1), () => selectSpotting(actor))).not.toMatchObject({ question: { id } });
  const accuracy = (await selectAccuracy(actor)).filter(({ asked }) => asked > 0);
  const spotted = accuracy.map(({ concept, right: times }) => [concept, times]);
  expect(spotted.sort()).toEqual(right.map((one) => [one, 1]).sort());
});

it('the drill repeats a missed story after ten minutes, before any new one', async () => {
  const actor = await someActor();
  const { id, wrong } = await firstQuestion(actor);
  const missed = await withClock(monday, () => answerStory(actor, { vignette: id, picked: wrong }));
  expect(missed).toMatchObject({ right: false, againAt: later(10).getTime(), wrong: [{ id: wrong[0] }] });
  expect(await withClock(later(9), () => selectSpotting(actor))).toMatchObject({ again: false, due: 0 });
  expect(await withClock(later(10), () => selectSpotting(actor))).toMatchObject({
    again: true,
    due: 1,
    question: { id },
  });
});

it('the drill limits new stories per day, unless the learner asks for more', async () => {
  const actor = await someActor();
  for (let minute = 0; minute < newPerDay; minute += 1) {
    const spotting = await withClock(later(minute), () => selectSpotting(actor));
    if (spotting.kind !== 'question') throw new Error(`after ${minute} there is nothing to do`);
    expect(spotting.unmet).toBe(newPerDay - minute);
    const picked = [...findStory(spotting.question.id)!.concepts];
    await withClock(later(minute), () => answerStory(actor, { vignette: spotting.question.id, picked }));
  }
  const unmet = introduction.length - newPerDay;
  expect(await withClock(later(60), () => selectSpotting(actor))).toMatchObject({
    kind: 'done',
    held: { unmet, perDay: newPerDay, until: later(24 * 60) },
  });
  const more = await withClock(later(60), () => selectSpotting(actor, { beyond: true }));
  if (more.kind !== 'question') throw new Error('nothing more');
  expect(more).toMatchObject({ again: false, unmet });
  const picked = [...findStory(more.question.id)!.concepts];
  const extra = await withClock(later(60), () => answerStory(actor, { vignette: more.question.id, picked }));
  expect(extra).toMatchObject({ kind: 'answered', earlier: false });
  expect(await withClock(later(24 * 60), () => selectSpotting(actor))).toMatchObject({ kind: 'done' });
  expect(await withClock(later(24 * 60 + 1), () => selectSpotting(actor))).toMatchObject({
    kind: 'question',
    again: false,
  });
});

it('the drill records one of ten concurrent answers, and returns its result to all', async () => {
  const actor = await someActor();
  const { id, right, wrong } = await firstQuestion(actor);
  const all = await withClock(monday, () =>
    Promise.all(
      Array.from({ length: 10 }, (_, at) => answerStory(actor, { vignette: id, picked: at % 2 ? right : wrong })),
    ),
  );
  expect(await database().spotting.count({ where: { accountId: actor.id } })).toBe(1);
  expect(all.filter((one) => one.kind === 'answered' && !one.earlier)).toHaveLength(1);
  expect(new Set(all.map((one) => one.kind === 'answered' && one.picked.join())).size).toBe(1);
});

it('the drill refuses an invalid answer, and neither reveals nor stores anything', async () => {
  const actor = await someActor();
  const { id } = await firstQuestion(actor);
  const hostile: unknown[] = [
    null,
    'x'.repeat(100_000),
    { vignette: id },
    { vignette: id, picked: [] },
    { vignette: id, picked: conceptIds },
    { vignette: id, picked: ['<script>alert(1)</script>'] },
    { vignette: id, picked: ['__proto__'] },
    { vignette: 'no-such-story', picked: ['quorums'] },
    { vignette: 'constructor', picked: ['quorums'] },
    { vignette: '\u0000\u202e', picked: ['quorums'] },
  ];
  for (const given of hostile) {
    const answered = await answerStory(actor, given);
    expect(Object.keys(answered)).toEqual(['kind', 'message']);
  }
  expect(await database().spotting.count({ where: { accountId: actor.id } })).toBe(0);
});
