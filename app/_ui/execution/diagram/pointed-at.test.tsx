import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { PointedAt } from './pointed-at.tsx';
import { SpaceTime } from './space-time.tsx';

const event: TraceEvent = { at: 0, node: 0, kind: 'local', state: {} };
const one: Trace = { nodes: 1, events: [event] };
const two: Trace = { nodes: 1, events: [event, { ...event, at: 1 }] };

it('a diagram has no caption until the reader points at an event', () => {
  expect(renderToStaticMarkup(<SpaceTime trace={two} title="Two events" list={false} />)).not.toContain('<p ');
});

it('the caption counts the events around the chosen one, unless it is the only one', () => {
  expect(renderToStaticMarkup(<PointedAt trace={two} pointed={1} relations={['past', 'self']} />)).toContain(
    '1 before it',
  );
  expect(renderToStaticMarkup(<PointedAt trace={one} pointed={0} relations={['self']} />)).not.toContain('before it');
});
