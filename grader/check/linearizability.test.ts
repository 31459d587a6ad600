import { describe, expect, test } from 'vitest';
import { byDepth } from '#contract/testing/depth.ts';
import { randomOf } from '../sim/random.ts';
import { checkLinearizability, type Model, type Operation } from './linearizability.ts';
import {
  hasOrder,
  type Input,
  keepReplies,
  models,
  register,
  rightHistory,
  skew,
} from './testing/linearizability-histories.ts';

function write(value: number, calledAt: number, at?: number): Operation<Input> {
  return {
    input: { changes: true, a: value, b: 0 },
    calledAt,
    returned: at === undefined ? undefined : { at, output: null },
  };
}

function read(output: unknown, calledAt: number, at: number): Operation<Input> {
  return { input: { changes: false, a: 0, b: 0 }, calledAt, returned: { at, output } };
}

const linearizable = { kind: 'linearizable' };
const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

test('an open write may take effect at any later moment, or never, but only once', () => {
  expect(checkLinearizability(register, [])).toEqual(linearizable);
  expect(checkLinearizability(register, [write(1, 1), read(0, 2, 3)])).toEqual(linearizable);
  const late = [write(1, 1), write(2, 2, 3), read(1, 4, 5)];
  expect(checkLinearizability(register, late)).toEqual(linearizable);
  expect(checkLinearizability(register, [...late, write(3, 6, 7), read(1, 8, 9)]).kind).toBe('broken');
  expect(checkLinearizability(register, [read(1, 1, 2), write(1, 3)])).toEqual({ kind: 'broken', core: [0] });
});

test('a stale read after a newer read is explained by the two reads, in order of call', () => {
  const history = [read(0, 6, 7), write(1, 1, 10), read(0, 2, 3), read(1, 4, 5), read(9, 11, 12)];
  expect(checkLinearizability(register, history)).toEqual({ kind: 'broken', core: [3, 0] });
});

test('a lost write is explained by the write and the read', () => {
  const history = [read(0, 1, 2), write(1, 3, 4), read(0, 5, 6), read(0, 7, 8)];
  expect(checkLinearizability(register, history)).toEqual({ kind: 'broken', core: [1, 2] });
});

test('a stale read at the end of a long history is explained by the old write, the new write and the read', () => {
  const history = times(40, (n) => [write(n + 1, 4 * n, 4 * n + 1), read(n + 1, 4 * n + 2, 4 * n + 3)]).flat();
  history.push(write(99, 200, 201), read(40, 202, 203));
  expect(checkLinearizability(register, history)).toEqual({ kind: 'broken', core: [78, 80, 81] });
});

test('a write of the value that the register already holds is not taken for a read', () => {
  expect(checkLinearizability(register, [write(0, 1, 4), write(1, 2, 3), read(0, 5, 6)])).toEqual(linearizable);
});

test('a thousand operations in a row are decided, and so are sixty reads at once', () => {
  expect(
    checkLinearizability(
      register,
      times(1_000, (n) => write(n, 2 * n, 2 * n + 1)),
    ),
  ).toEqual(linearizable);
  const reads = times(60, (n) => read(n % 2, n + 1, n + 100));
  expect(checkLinearizability(register, [write(1, 0), ...reads])).toEqual(linearizable);
  expect(checkLinearizability(register, [write(1, 0), ...reads, read(0, 200, 201)]).kind).toBe('broken');
});

test('a history with too many orders is undecided', () => {
  const history = [...times(40, (n) => write(n, n, n + 100)), read(0, 200, 201)];
  expect(checkLinearizability(register, history)).toEqual({ kind: 'undecided' });
});

describe('a model', () => {
  const twice = (output: unknown): Operation<Input>[] => [read(output, 1, 2), read(output, 3, 4)];

  test('may order the keys of its outputs as it likes', () => {
    const model: Model<null, Input> = { initial: null, step: () => [null, { a: 1, b: [{ c: 2, d: 3 }] }] };
    expect(checkLinearizability(model, twice({ b: [{ d: 3, c: 2 }], a: 1 }))).toEqual(linearizable);
    expect(checkLinearizability(model, twice('{"a":1,"b":[{"c":2,"d":3}]}')).kind).toBe('broken');
  });

  test('that changes its state in place does no harm', () => {
    const model: Model<number[], Input> = {
      initial: [],
      step(items, { changes, a }) {
        if (changes) items.push(a);
        return [items, changes ? null : items];
      },
    };
    expect(checkLinearizability(model, [write(1, 1, 3), write(2, 2, 4), read([2, 1], 5, 6)])).toEqual(linearizable);
    expect(model.initial).toEqual([]);
  });

  test.each([undefined, NaN, new Set([1]), { members: [new Map()] }])(
    'that gives %o is an error, not a failure',
    (value) => {
      expect(() => checkLinearizability<unknown, Input>({ initial: 0, step: () => [value, 0] }, twice(0))).toThrow(
        'state must be JSON',
      );
      expect(() => checkLinearizability({ initial: 0, step: () => [0, value] }, twice(0))).toThrow(
        'reply must be JSON',
      );
    },
  );
});

describe.each(Object.entries(models))('seeded histories of a %s', (_, model) => {
  const histories = times(byDepth(250, 10_000), (label) => {
    const random = randomOf(92).split(label);
    const history = rightHistory(random, model, random.between(4, 7));
    return label % 4 === 0 ? history : skew(random, history);
  });

  test('get the verdict of brute force, with a core that is broken, minimal and as early as can be', () => {
    let broken = 0;
    for (const history of histories) {
      const verdict = checkLinearizability(model, history);
      expect(verdict.kind).toBe(hasOrder(model, history) ? 'linearizable' : 'broken');
      if (verdict.kind !== 'broken') continue;
      broken++;
      const isBrokenBy = (indices: number[]): boolean => !hasOrder(model, keepReplies(history, indices));
      const returnOf = (index: number): number => history[index]!.returned?.at ?? Infinity;
      const end = Math.max(...verdict.core.map(returnOf));
      expect(isBrokenBy(verdict.core)).toBe(true);
      expect(verdict.core.filter((spare) => isBrokenBy(verdict.core.filter((index) => index !== spare)))).toEqual([]);
      expect(isBrokenBy([...history.keys()].filter((index) => returnOf(index) < end))).toBe(false);
    }
    expect(broken).toBeGreaterThan(histories.length / 10);
  });

  test('never get a wrong verdict or a wrong core from a tiny bound', () => {
    const kinds = new Set<string>();
    histories.forEach((history, label) => {
      const verdict = checkLinearizability(model, history, { stepsMax: (label % 40) ** 2 });
      kinds.add(verdict.kind);
      if (verdict.kind === 'undecided') return;
      const claimed = verdict.kind === 'broken' ? keepReplies(history, verdict.core) : history;
      expect(hasOrder(model, claimed)).toBe(verdict.kind === 'linearizable');
    });
    expect(kinds).toEqual(new Set(['linearizable', 'undecided', 'broken']));
  });

  test('are never called broken if they are right, however long', () => {
    const verdicts = times(byDepth(5, 500), (label) =>
      checkLinearizability(model, rightHistory(randomOf(label), model, 60)),
    );
    expect(verdicts.filter(({ kind }) => kind === 'broken')).toEqual([]);
  });
});
