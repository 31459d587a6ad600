import { expect, test } from 'vitest';
import type { SpottingResult } from '#server/work/spotting/answer.ts';
import { dropPlace, hasPlace, keepPlace, placeAt, readPlace, type DrillPlace } from './place.ts';

function storage(refuses = false) {
  const kept = new Map<string, string>();
  return {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem(key: string, value: string) {
      if (refuses) throw new Error('QuotaExceededError');
      kept.set(key, value);
    },
    removeItem: (key: string) => void kept.delete(key),
    kept,
  };
}

const open: DrillPlace = {
  ...placeAt({
    kind: 'question',
    question: { id: 'room-b', text: 'Two rooms…', picks: 1 },
    again: false,
    due: 0,
    unmet: 8,
    answered: 3,
  }),
  picked: ['quorums'],
};
const result: SpottingResult = {
  kind: 'answered',
  earlier: false,
  right: true,
  picked: ['quorums'],
  shown: ['quorums'],
  why: 'A majority…',
  wrong: [],
  tempting: [{ id: 'partitions', why: 'Every link was up.' }],
  againAt: 1,
};

test('a returning learner finds their open story and their picks', () => {
  const tab = storage();
  keepPlace(tab, 'ada', open);
  expect(readPlace(tab, 'ada', 3)).toEqual(open);
  expect(hasPlace(tab, 'ada')).toBe(true);
});

test('another learner at the same browser does not get the open story', () => {
  const tab = storage();
  keepPlace(tab, 'ada', open);
  expect(readPlace(tab, 'ben', 3)).toBeNull();
  expect(hasPlace(tab, 'ben')).toBe(false);
});

test('after an answer elsewhere, the server chooses the story', () => {
  const tab = storage();
  keepPlace(tab, 'ada', open);
  expect(readPlace(tab, 'ada', 4)).toBeNull();
});

test('the drill restores an answer’s result until the learner moves on', () => {
  const tab = storage();
  keepPlace(tab, 'ada', { ...open, result });
  for (const answered of [3, 4]) expect(readPlace(tab, 'ada', answered)).toEqual({ ...open, result });
  expect(readPlace(tab, 'ada', 5)).toBeNull();
  dropPlace(tab, 'ada');
  expect(readPlace(tab, 'ada', 4)).toBeNull();
});

test.each(['', '{', 'null', '{}', '{"spotting":{},"picked":["nothing"],"result":null}'])(
  'the drill ignores the stored text %j',
  (text) => {
    const tab = storage();
    keepPlace(tab, 'ada', open);
    for (const key of tab.kept.keys()) tab.setItem(key, text);
    expect(readPlace(tab, 'ada', 3)).toBeNull();
  },
);

test('the drill works in a browser without storage', () => {
  expect(() => keepPlace(storage(true), 'ada', open)).not.toThrow();
});
