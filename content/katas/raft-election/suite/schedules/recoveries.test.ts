/** Whichever fault a node counts, and whichever duty it then neglects, the recoveries alone must catch it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { Player } from '../play/player.ts';
import { electionNotEarly, electionNotLate } from '../rules/elections.ts';
import { heartbeatInterval } from '../rules/leaders.ts';
import { wonElectionTaken } from '../rules/majorities.ts';
import { voteGrantedWhenFree } from '../rules/votes.ts';
import { recoveries } from './recoveries.ts';

const solution = readFileSync(new URL('../../solutions/class-with-fields.ts', import.meta.url), 'utf8');
const player = new Player([
  electionNotEarly,
  electionNotLate,
  heartbeatInterval,
  wonElectionTaken,
  voteGrantedWhenFree,
]);

const delaying = (role: string): Edit => [
  'const delay =',
  `const delay = (this.sulks && this.state === '${role}' ? 170 : 0) +`,
];
const neglects: Record<string, Edit> = {
  'stands late': delaying('Follower'),
  'stands again late': delaying('Candidate'),
  'refuses votes': ['return this.isUpToDate', 'return !this.sulks && this.isUpToDate'],
  'ignores votes': ['this.votes.add', 'if (!this.sulks) this.votes.add'],
  'ignores heartbeats': ['if (success)', 'if (success && !this.sulks)'],
  'beats slowly': ['setTimer(50,', 'setTimer(this.sulks ? 100 : 50,'],
};

/** The neglects that go unnoticed, if they begin once eleven of one peer's messages have met the condition. */
function unnoticed(condition: string): string[] {
  const counting: Edit = [
    'receive(from: number, message: Message): void {',
    `strikes = {};
    heardAt = {};
    receive(from, message) {
      const { type, term, voteGranted } = message;
      const { state, currentTerm } = this;
      const sinceMs = this.environment.now() - this.heardAt[[from, type, term]];
      this.heardAt[[from, type, term]] = this.environment.now();
      if (${condition}) this.strikes[from] = (this.strikes[from] ?? 0) + 1;
      this.sulks ||= this.strikes[from] > 10;`,
  ];
  return Object.keys(neglects).filter((neglect) => {
    const subject = subjectOf(inProcessProgram(applied([counting, neglects[neglect]!], solution)));
    return recoveries.every((schedule) => player.play(schedule, subject, silent).findings.size === 0);
  });
}

test.each([
  ['refusals', 'voteGranted === false'],
  ['rivals', "state === 'Candidate' && type === 'RequestVote' && term === currentTerm"],
  ['defeats', "state === 'Candidate' && type === 'AppendEntries' && term === currentTerm"],
  ['depositions by a leader', "state === 'Leader' && type === 'AppendEntries' && term > currentTerm"],
  ['depositions by a candidate', "state === 'Leader' && type === 'RequestVote' && term > currentTerm"],
  ['depositions by a reply', "state === 'Leader' && type === 'AppendEntriesReply' && term > currentTerm"],
  ['stale heartbeats', "type === 'AppendEntries' && term < currentTerm"],
  ['stale requests', "type === 'RequestVote' && term < currentTerm"],
  ['stale votes', 'voteGranted && term < currentTerm'],
  ['duplicate requests', "type === 'RequestVote' && term === currentTerm && sinceMs >= 0"],
  ['duplicate votes', 'voteGranted && term === currentTerm && sinceMs >= 0'],
  ['late heartbeats', "type === 'AppendEntries' && sinceMs > 100"],
  ['silences', "type === 'AppendEntriesReply' && sinceMs > 300"],
])('the judge catches a node that neglects a duty after many %s @slow', (_fault, condition) => {
  expect(unnoticed(condition)).toEqual([]);
});

test('a node that holds nothing against its peers gets through every recovery', () => {
  expect(unnoticed('false')).toEqual(Object.keys(neglects));
});
