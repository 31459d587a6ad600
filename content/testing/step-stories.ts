/** What the sample of each passed step must show, as a pattern in its story. A lesson's last step ends in a pass instead. */
import { expect } from 'vitest';
import { passedStepSample } from '#contract/verdict/steps.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { sampleLimits } from '#grader/kit/step-sample.ts';

/** One line per event: its lane, kind and message, what it sent, and its state and ledger without quotes. */
export function storyLines({ events }: Trace): string {
  const received: number[] = [];
  const lines = events.map(({ node, kind, message, sent = [], state, ledger }) => {
    const id = kind === 'receive' ? message?.id : undefined;
    const isRepeat = id !== undefined && received.includes(id);
    if (id !== undefined) received.push(id);
    const sends = sent.map(({ type = '', arrives }) => `${arrives?.length === 0 ? 'loses' : 'sends'} ${type}`);
    const data = JSON.stringify([message?.body, state, ledger]).replaceAll('"', '');
    return [`n${node}`, kind, isRepeat && 'again', message?.type, ...sends, data].filter(Boolean).join(' ');
  });
  return lines.join('\n');
}

/** The parts follow each other, each within one line. */
const inOrder = (...parts: string[]): RegExp => new RegExp(parts.join('[^]*'));
/** The last part is in the story's last event. */
const endsIn = (...parts: string[]): RegExp => new RegExp(`${inOrder(...parts).source}.*$`);

const payments = [
  endsIn('sends create', '201'),
  inOrder('n0 local.*400', 'n1 local.*201'),
  endsIn('sends create', 'n1 start(?![^]*sends create)', 'n1 local.*201'),
  endsIn('n1 local.*422'),
  inOrder('n1 local.*409', 'n0 local.*201'),
  endsIn('CARD_DECLINED', 'n1 start(?![^]*sends create)', 'n1 local.*402'),
  endsIn('CHARGE_TIMEOUT sends del', 'n0 local.*502', 'n1 local.*201.*ch_1'),
  inOrder('n0 local.*503', 'n1 local.*201'),
];
const withdraws = inOrder('n0 receive.* sends del', 'n0 local.*503', 'n1 local.*201');
const expires = endsIn('n1 local.*201.*ch_2');
const stepsDown = endsIn('kind:lead', 'kind:follow', 'kind:stopped');
const handsOver = endsIn('n0 .*kind:follow', 'n1 .*kind:lead');
const stopsUnelected = inOrder('^(?![^]*kind:lead)', 'kind:stopped');
const outages = [endsIn('cause:cut', 'kind:follow'), endsIn('kind:follow', 'cause:heal', 'kind:lead')];

/** Null if no execution can show the step. */
const patterns: Record<string, readonly (RegExp | null)[]> = {
  'logical-clocks': [
    /local/,
    /send/,
    /receive.*vector:\[3,2,2]/,
    /local/,
    /send/,
    /receive/,
    /pairedWith:\[1,3]/,
    /corrupted:true,pairedWith:\[2]/,
  ],
  'raft-election': [
    /timer.*currentTerm:1/,
    inOrder('sends RequestVote.*Candidate', 'receive RequestVote'),
    endsIn('(n\\d) receive RequestVote .*Follower', '\\1 receive RequestVote .*Follower'),
    endsIn('voteGranted:true.*Leader'),
    inOrder('receive RequestVoteReply sends AppendEntries', 'timer sends AppendEntries'),
    endsIn('receive AppendEntriesReply.*success:true'),
    endsIn('crash.*Leader', 'currentTerm:2.*Leader'),
    endsIn('receive AppendEntries sends .*term:1.*currentTerm:2'),
    endsIn('(n\\d) .*Leader', '\\1 receive .*currentTerm:2.*Follower'),
    endsIn('receive again RequestVoteReply.*Candidate', 'Leader'),
    endsIn('restart.*currentTerm:1,votedFor:\\d'),
  ],
  'raft-log': [
    endsIn('Leader.*command:b'),
    /sends AppendEntries sends AppendEntries/,
    inOrder('prevLogIndex:0', 'prevLogIndex:2'),
    /n1 receive AppendEntries sends AppendEntriesReply(?!.*standIn).*log:.*command:b/,
    /n0 receive AppendEntriesReply.*commitIndex:1/,
    /n1 receive AppendEntries .*commitIndex:1/,
    inOrder('loses', 'success:false'),
    /receive again AppendEntries /,
    /n0 receive AppendEntriesReply.*success:false.*Follower/,
    endsIn('success:false', 'success:true'),
    inOrder('n0 .*log:\\[{term:1', 'n0 receive .*log:\\[{term:2'),
  ],
  'election-on-etcd': [
    endsIn('kind:lead'),
    inOrder('kind:lead', 'receive leaseKeepAlive'),
    stepsDown,
    handsOver,
    stopsUnelected,
    ...outages,
  ],
  'election-on-zookeeper': [
    /kind:made,what:\/jobs}/,
    inOrder('kind:made,what:/jobs/', 'kind:made,what:/jobs/'),
    endsIn('kind:lead'),
    stepsDown,
    endsIn('n1 receive NODE_DELETED', 'n1 .*kind:lead'),
    stopsUnelected,
    endsIn('n1 receive missing sends getChildren', 'n1 .*kind:lead'),
    ...outages,
  ],
  'idempotent-payments': [...payments, expires, null, /n1 local/],
  'payments-on-redis': [...payments, withdraws, expires],
  'payments-on-dynamodb': [...payments, withdraws, expires, endsIn('n1 local.*201.*ch_1')],
  'quorum-register': [
    endsIn('name:write', 'name:read.*value:v'),
    endsIn('n2 receive store', 'n2 .*name:read.*value:v'),
    endsIn('n2 receive store.*counter:2', 'n2 receive store.*counter:1', 'n2 .*name:read.*value:v'),
    inOrder('sends query', 'sends store'),
    inOrder('n0 receive again', 'replies'),
    inOrder('loses query', 'timer sends query', 'replies'),
    endsIn('crash', 'name:read', 'sends store', 'replies'),
  ],
  'causal-broadcast': [
    /deliver/,
    inOrder('n0 local', 'n2 receive.*deliver'),
    endsIn('n1 receive.*deliver.*v1.*deliver.*v2'),
    endsIn('n1 local', 'n2 receive.*deliver.*v1.*deliver.*v2'),
    /receive again(?!.*deliver)/,
    inOrder('loses', 'timer sends', 'n1 receive.*deliver'),
  ],
};

/** `passed` is how many steps the verdict's program has passed. */
export function expectToShowStep(verdict: Verdict, passed: number): void {
  const sample = passedStepSample(verdict);
  const pattern = passed === 0 ? null : patterns[verdict.kata]![passed - 1];
  const where = `the sample of step ${passed}`;
  if (pattern === null) return expect(sample, where).toBeUndefined();
  expect(sample && storyLines(sample), where).toMatch(pattern!);
  expect(sample!.events.length, where).toBeLessThanOrEqual(sampleLimits.events);
  expect(sample!.nodes, where).toBeLessThanOrEqual(4);
}
