/** Whichever message moves an expired deadline, and however the node polls and draws, the sweep alone must catch it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { Player } from '../../play/player.ts';
import { electionNotEarly, electionNotLate } from '../../rules/elections.ts';
import { heartbeatInterval } from '../../rules/leaders.ts';
import { programSeedOf } from '../directed-timers.ts';
import { deadlines } from './deadlines.ts';

const ticker = readFileSync(new URL('../../../solutions/ticker.ts', import.meta.url), 'utf8');
const player = new Player([electionNotEarly, electionNotLate, heartbeatInterval]);

function passes(edits: readonly Edit[]): boolean {
  const program = inProcessProgram(applied(edits, ticker));
  return deadlines.every((schedule) => {
    program.reseed(programSeedOf(schedule)!);
    return player.play(schedule, subjectOf(program), silent).findings.size === 0;
  });
}

/** A case is a role, the message's term against the node's, its type, and whether it or its answer says yes. */
const mishandling = (wanted: string, mistake: string): Edit => [
  'receive(from: number, message: Message): void {',
  `receive(from, message) {
    const { state, currentTerm, electionAt, heartbeatAt } = this;
    this.handle(from, message);
    const term = ['lower', 'equal', 'higher'][1 + Math.sign(message.term - currentTerm)];
    const obeyed = term !== 'lower' && (message.type === 'AppendEntries' || this.votedFor === from);
    const answer = (message.voteGranted ?? message.success ?? obeyed) ? 'yes' : 'no';
    const expired = (state === 'Leader' ? heartbeatAt : electionAt) <= this.env.now();
    if (expired && [state, term, message.type, answer].join(' ') === '${wanted}') { ${mistake}; }
  }
  handle(from, message) {`,
];

const within = (prefixes: string[], cases: string[]) =>
  prefixes.flatMap((one) => cases.map((rest) => `${one} ${rest}`));
const refused = ['RequestVote no', 'RequestVoteReply no', 'AppendEntriesReply no'];
const obeyed = ['RequestVote yes', 'AppendEntries yes'];
const harmless = [
  ...within(['lower', 'equal'], [...refused, 'RequestVoteReply yes']),
  ...within(['lower'], ['AppendEntries no', 'AppendEntriesReply yes']),
];

const mistakes: Record<string, string[]> = {
  'this.postponeElection()': [...within(['Follower', 'Candidate'], harmless), ...within(['Follower higher'], refused)],
  'this.heartbeatAt = this.env.now() + 45': within(['Leader'], [...harmless, 'equal AppendEntriesReply yes']),
  'this.electionAt = electionAt': within(['Follower equal', 'Follower higher'], obeyed),
  'this.electionAt = Infinity': within(['Candidate higher'], [...refused, ...obeyed]),
};

const usual = '150 + 150 * this.env.random()';
const timeouts = [usual, '300 - 150 * Math.random()', '150 + Math.floor(25 * this.env.random())'];
const pollers = byDepth([10], [1, 7, 10, 20]).flatMap((tickMs) =>
  byDepth([usual], timeouts).map((timeout) => ({ tickMs, timeout })),
);

test.each(pollers)(
  'a node that polls every $tickMs ms and waits $timeout passes only if it handles every late message @slow',
  ({ tickMs, timeout }) => {
    const poller: Edit[] = [
      ['TICK_MS = 10', `TICK_MS = ${tickMs}`],
      ['HEARTBEAT_MS = 45', 'HEARTBEAT_MS = 39.5'],
      [usual, timeout],
    ];
    expect(passes(poller)).toBe(true);
    const unnoticed = Object.entries(mistakes).flatMap(([mistake, cases]) =>
      cases.filter((wanted) => passes([...poller, mishandling(wanted, mistake)])),
    );
    expect(unnoticed).toEqual([]);
  },
);
