import { renderToStaticMarkup } from 'react-dom/server';
import { afterAll, expect, test, vi } from 'vitest';
import type { Trace } from '#contract/verdict/trace.ts';
import type { KataWords } from './kata-words.ts';
import { inLine } from './reading.ts';
import { breach } from './telling.ts';

/** All that a new kata writes: runners pass a baton. */
const relay: KataWords = {
  laneNoun: 'Runner',
  laneName: (_, lane) => (lane === 1 ? 'Anchor' : undefined),
  time: 'milliseconds',
  recognises: ({ events }) => events.some(({ state }) => 'baton' in state),
  tell: ({ trace, names }) => ({
    event(index) {
      const { kind, message } = trace.events[index]!;
      const action = kind === 'send' ? `Hands over to ${names.inText(message!.to)}` : 'Grabs the baton';
      return { action, outcome: '', label: [kind === 'send' ? 'lets go' : 'grabs it'], brief: kind };
    },
    message: () => ({ label: 'the baton', brief: 'baton' }),
    breach: (rule) => (rule === 'one-baton' ? breach('two batons', 'holds a second baton') : null),
  }),
  state: () => () => ({ parts: [{ title: 'Hands', columns: ['left'], rows: [] }], notes: ['Mind the zone.'] }),
  table: ({ trace, names }) => ({
    layout: 'plain',
    columns: [{ head: 'Leg' }, { head: 'Batons held', kind: 'value' }],
    rows: trace.events.map(({ node, state }, event) => ({
      event,
      cells: [{ text: names.head(node) }, { text: inLine(state.baton, 8) }],
    })),
  }),
  diagram: { laneLook: ({ state }) => (state.baton ? 'thick' : 'plain'), legend: { thick: 'has the baton' } },
};

const message = { id: 0, from: 0, to: 1 };
const trace: Trace = {
  nodes: 2,
  events: [
    { at: 5, node: 0, kind: 'send', message, state: { baton: 0 } },
    { at: 9, node: 1, kind: 'receive', message, state: { baton: 2 } },
  ],
};
const counterexample = { seed: 1, schedule: [], violatedAt: 1, causes: [0, 1], shrunkFrom: 2, trace };
const violation = { invariant: 'one-baton', bonus: false, message: 'The anchor has two batons.', counterexample };

// The list is what `npm run generate` would write. The site's modules are the real ones, loaded anew so that they see
// it.
vi.resetModules();
vi.doMock('../generated/words.ts', () => ({
  words: [
    ['relay', relay],
    ['sprint', { laneNoun: 'Sprinter' }],
  ],
}));
const { ViolationView } = await import('#ui/verdict/violation-view.tsx');
const { layoutSpaceTime } = await import('#ui/execution/diagram/layout/layout.ts');
const { legendOf } = await import('#ui/execution/diagram/layout/legend.ts');
const { stateReaderOf } = await import('#ui/execution/story/state.ts');
const { storyText } = await import('#ui/execution/export/story-text.ts');

afterAll(() => {
  vi.doUnmock('../generated/words.ts');
  vi.resetModules();
});

/** The rows of the table in a kata's verdict, each as its cells' texts. */
function tableOf(kata: string): string[][] {
  const links = { submission: '', lineNow: () => null, onReveal: () => undefined };
  const markup = renderToStaticMarkup(
    <ViolationView headline="A rule" stepThrough={null} kata={kata} violation={violation} {...links} />,
  );
  const cellsOf = (row: string) =>
    [...row.matchAll(/<t[hd].*?<\/t[hd]>/g)].map(([cell]) => cell.replace(/<[^>]+>/g, ''));
  return [...markup.matchAll(/<tr.*?<\/tr>/g)].map(([row]) => cellsOf(row));
}

test('a new kata’s words name the lanes, events, messages and signs of the diagram', () => {
  const layout = layoutSpaceTime(trace, { size: 'full', width: 806, violatedAt: 1, causes: [0, 1], rule: 'one-baton' });
  expect(layout.heads.map(({ text }) => text)).toEqual(['Runner 0', 'Anchor']);
  expect(layout.labels.map(({ text }) => text.join(' '))).toEqual(['holds a second baton', 'lets go', 'the baton']);
  expect(legendOf(layout, 806).entries[0]).toMatchObject({ sign: 'thick', text: 'has the baton' });
});

test('a new kata’s columns appear in the verdict’s table and the viewer’s state', () => {
  expect(tableOf('relay')).toEqual([
    ['Leg', 'Batons held'],
    ['Runner 0', '0'],
    ['Anchor', '2'],
  ]);
  expect(stateReaderOf(trace)(1)).toMatchObject({ parts: [{ title: 'Hands' }], notes: ['Mind the zone.'] });
});

test('a new kata’s words tell the story', () => {
  const story = storyText({ kata: 'relay', suite: '', ...violation, ...counterexample });
  expect(story).toContain('5 ms  Runner 0  Hands over to the anchor (1)');
  expect(story).toContain('→ 9 ms  Anchor    Grabs the baton; holds a second baton (2)');
});

test('a kata that only names its lanes gets the generic table, even if its trace resembles another kata’s', () => {
  expect(tableOf('sprint')[0]).toEqual(['Time', 'Sprinter', 'Event', 'Message', 'Baton']);
});

test('a kata without words gets the generic ones', () => {
  expect(tableOf('marathon')[0]).toEqual(['Time', 'Node', 'Event', 'Message', 'Baton']);
});
