import { expect, test } from 'vitest';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';
import { election } from './election.ts';

test('the sign-in page’s drawing shows candidates, leaders, a crash and a restart', () => {
  const { lanes, messages } = layoutSpaceTime(election, { size: 'art', width: 620 });
  expect(lanes[1]!.strokes.map((stroke) => stroke.look)).toEqual(['plain', 'dashed', 'thick', 'down', 'plain']);
  expect(lanes[3]!.strokes.map((stroke) => stroke.look)).toEqual(['plain', 'dashed', 'thick']);
  expect(lanes[1]!.crashes).toHaveLength(1);
  expect(messages.filter((line) => line.fate === 'received').length).toBeGreaterThan(20);
});
