import { expect, it } from 'vitest';
import { type ExportedExecution, writeExecution } from './execution-file.ts';
import { storyText } from './story-text.ts';

const follower = { currentTerm: 1, votedFor: 0, state: 'Follower' };
const beat = { id: 1, from: 0, to: 1, type: 'AppendEntries', body: { term: 1 } };
const execution: ExportedExecution = {
  kata: 'raft-election',
  invariant: 'one-vote-per-term',
  message: 'Node 1 voted for node 0 at 3.5 ms and\nfor itself at 20 ms.\u202e',
  suite: '0123456789ab',
  seed: 7,
  schedule: [],
  causes: [0, 7],
  violatedAt: 7,
  shrunkFrom: 8,
  trace: {
    nodes: 2,
    events: [
      { at: 3.5, node: 1, kind: 'start', state: follower },
      ...Array.from({ length: 6 }, (_, i) => ({
        at: i + 4,
        node: 1,
        kind: 'receive' as const,
        message: { ...beat, id: i },
        state: follower,
      })),
      { at: 20, node: 1, kind: 'timer', state: { currentTerm: 1, votedFor: 1, state: 'Candidate' } },
    ],
  },
};

it('a text export gives the verdict’s sentence, each event, and where the rule broke', () => {
  const [title, , sentence, , first, beats, broken, , replay] = storyText(execution).split('\n');
  expect(title).toBe('raft-election: one-vote-per-term');
  expect(sentence).toBe('Node 1 voted for node 0 at 3.5 ms (1) and for itself at 20 ms (2).⟨U+202E⟩');
  expect(first).toMatch(/^ {2}3\.5 ms {2}Node 1 {2}Starts; .* \(1\)$/);
  expect(beats).toBe('    4 ms          6 heartbeats of node 0, until 9 ms');
  expect(broken).toMatch(/^→ {2}20 ms {2}Node 1 {2}.* \(2\)$/);
  expect(replay).toMatch(/ Suite 0123456789ab, seed 7\.$/);
});

it('an export has the headline and the cause, whose event is numbered and never folded', () => {
  const cause = { invariant: 'vote-kept', message: 'It forgot.', causes: [3], cited: [9] };
  const caused = { ...execution, headline: 'Two votes', cause };
  expect(storyText(caused)).toMatch(/\nTwo votes\n\n.* Cause: It forgot \(3\)\.\n[^]* 6 ms {2}Node 1 .* \(3\)\n/);
  expect(JSON.parse(writeExecution(caused))).toMatchObject({ headline: 'Two votes', cause, causes: [0, 7] });
});
