import { expect } from 'vitest';
import { testContentOf } from '#content/testing/content-contract.ts';
import { labelsOfSample } from '#content/testing/legible.ts';

await testContentOf('raft-election', (sample) => {
  const { nodes, events } = sample;
  // Only a real node starts: the judge's own peers have no events.
  expect([nodes, events.filter(({ kind }) => kind === 'start').length]).toEqual([3, 3]);
  const first = events.find(({ state }) => state.state === 'Leader')!;
  const second = events.find(({ state }) => state.state === 'Leader' && state.currentTerm === 2)!;
  const crash = events.find(({ kind }) => kind === 'crash')!;
  expect([first.state.currentTerm, crash.node]).toEqual([1, first.node]);
  expect(second.node).not.toBe(first.node);
  expect(second.at).toBeGreaterThan(crash.at);
  expect(events.at(-1)).toMatchObject({ node: first.node, state: { state: 'Follower', currentTerm: 2 } });
  expect(events.length).toBeLessThanOrEqual(32);
  // On a phone and in the pane.
  for (const width of [343, 358, 376]) {
    const told = labelsOfSample(sample, width).join(' / ');
    expect(told).toMatch(/leader.*crashes.*leader.*restarts/);
    expect(told).not.toContain('no answer');
  }
});
