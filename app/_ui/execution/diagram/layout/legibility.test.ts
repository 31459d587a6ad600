import { describe, expect, test } from 'vitest';
import { paidTwice } from '#content/katas/idempotent-payments/words/testing/paid-twice.ts';
import { exchange } from '../testing/exchange.ts';
import { chargedTwice, twoLeaders } from '../testing/executions.ts';
import { silentCauses, troubleReading } from '../testing/legibility.ts';
import { layoutSpaceTime, type SpaceTimeLayout } from './layout.ts';

const executions = { twoLeaders, chargedTwice, exchange: { trace: exchange, violatedAt: 8, causes: [3, 8] } };
const sizes = [
  { size: 'mini', width: 374 },
  { size: 'mini', width: 430 },
  { size: 'full', width: 806 },
] as const;
const cases = Object.entries(executions).flatMap(([name, told]) =>
  sizes.flatMap((size) => (['down', 'right'] as const).map((direction) => ({ name, told, direction, ...size }))),
);

test.each(cases)(
  'the diagram of $name is legible at $width px, with time running $direction',
  ({ told, size, width, direction }) => {
    const layout = layoutSpaceTime(told.trace, { size, width, direction, ...told });
    expect(troubleReading(layout)).toEqual([]);
    expect(silentCauses(layout)).toEqual([]);
  },
);

test.each(Object.entries({ twoLeaders, chargedTwice }))(
  'a tight diagram of %s is shorter, and says as much',
  (_, told) => {
    const [roomy, tight] = [false, true].map((tight) =>
      layoutSpaceTime(told.trace, { size: 'mini', width: 374, tight, ...told }),
    ) as [SpaceTimeLayout, SpaceTimeLayout];
    const letters = ({ labels }: SpaceTimeLayout) => labels.flatMap(({ text }) => text).join(' ').length;
    expect(tight.height).toBeLessThan(roomy.height * 0.85);
    expect(letters(tight)).toBeGreaterThanOrEqual(letters(roomy));
    expect([...troubleReading(tight), ...silentCauses(tight)]).toEqual([]);
  },
);

describe('two leaders in one term', () => {
  const layout = layoutSpaceTime(twoLeaders.trace, { size: 'full', width: 806, ...twoLeaders });
  const said = layout.labels.map(({ text }) => text.join(' '));
  const line = (id: number) => layout.messages.filter((one) => one.id === id);

  test('the labels say who voted twice, and who was already leader', () => {
    for (const words of ['votes for node 0', 'votes for node 2', 'still leader of term 1'])
      expect(said.some((text) => text.includes(words))).toBe(true);
  });

  test('a diagram shows if a message was late, duplicated, lost, refused or sent to a crashed node', () => {
    expect(line(4)).toMatchObject([{ fate: 'received', late: true }]);
    expect(line(1).map(({ fate }) => fate)).toEqual(['received', 'received']);
    expect(line(3)).toMatchObject([{ fate: 'lost' }]);
    expect(line(6)).toMatchObject([{ tone: 'refuse' }]);
    expect(line(8)).toMatchObject([{ fate: 'lost' }]);
    expect(line(10)).toMatchObject([{ fate: 'flying' }]);
  });

  test('a partition’s band lies only between the two neighbouring lanes that it divides', () => {
    const xs = [0, 2].map((node) => layout.lanes[node]!.x).toSorted((one, other) => one - other);
    for (const { x1, x2 } of layout.cuts) expect(x1 > xs[0]! && x2 < xs[1]!).toBe(true);
    expect(layout.cuts.length).toBeGreaterThan(0);
    expect(said).toContain('0 cut off from 2');
  });
});

test('a double charge shows as two squares, beside the claim that should have prevented it', () => {
  const { events, lanes } = layoutSpaceTime(chargedTwice.trace, { size: 'full', width: 806, ...chargedTwice });
  expect(events.filter(({ sign }) => sign === 'square')).toMatchObject([{ paired: true }, { broken: true }]);
  expect(lanes[2]!.records).toMatchObject([{ look: 'dashed' }]);
  const order = lanes.toSorted((one, other) => one.x - other.x).map(({ node }) => node);
  expect(order).toEqual([0, 2, 1, 3]);
});

test('the legibility check reports each problem in a sentence', () => {
  const layout = layoutSpaceTime(exchange, { size: 'full', width: 806, violatedAt: 8, causes: [3, 8] });
  const { x, y } = layout.events[0]!;
  const about = { kind: 'event', index: 0 } as const;
  const box = { x1: x - 20, x2: x + 20, y1: y - 5, y2: y + 5 };
  const label = { ...box, about, text: ['here'], size: 12, align: 'start', broken: false, since: 0 } as const;
  const spoilt: SpaceTimeLayout = { ...layout, labels: [label] };
  expect(troubleReading(spoilt)).toEqual(
    expect.arrayContaining(['“here” covers event 0', 'Lane 0 runs through “here”']),
  );
});

test('every call in a payment has a label, even if it is not a cause', () => {
  const { messages, labels } = layoutSpaceTime(chargedTwice.trace, {
    size: 'full',
    width: 765,
    violatedAt: 0,
    causes: [0],
  });
  expect(messages.some(({ lit }) => !lit)).toBe(true);
  expect(labels.filter(({ about }) => about.kind === 'line')).toHaveLength(messages.length);
});

test('an idempotency record that expires during skipped time is drawn up to the gap', () => {
  const events = [...paidTwice.events, { ...paidTwice.events[0]!, at: 900_000_000, sent: [] }];
  const { lanes, breaks } = layoutSpaceTime({ ...paidTwice, events }, { size: 'full', width: 806 });
  expect(lanes[2]!.records.at(-1)!.y2).toBe(breaks.at(-1)!.y);
});
