/**
 * What a trace's free-form parts mean to the drawing: which role a lane is in, whether a message grants or refuses, what a lane is
 * called. States and bodies are as a submission wrote them: anything at all may stand in them.
 */
import type { Trace, TraceEvent, TraceMessage } from '../../../contract/trace.ts';
import { kataOf } from '../story/kata.ts';
import { namesOf } from '../story/names.ts';

export type Role = 'follower' | 'candidate' | 'leader';
export type MessageTone = 'plain' | 'grant' | 'refuse';

export function roleOf(state: TraceEvent['state']): Role {
  const role = String(state.state ?? state.role ?? '').toLowerCase();
  return role === 'leader' || role === 'candidate' ? role : 'follower';
}

/** Raft's two answers; other messages neither grant nor refuse. */
export function toneOf(message: TraceMessage): MessageTone {
  const { body } = message;
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return 'plain';
  const answer = body.voteGranted ?? body.success;
  return typeof answer === 'boolean' ? (answer ? 'grant' : 'refuse') : 'plain';
}

/** What a lane is called: kata 1 speaks of processes, the others of nodes. */
export const laneNoun = (trace: Trace): 'Process' | 'Node' | 'Lane' => nouns[kataOf(trace)];

const nouns = { clocks: 'Process', election: 'Node', payments: 'Lane', source: 'Lane', generic: 'Node' } as const;

/** What the nodes call the one at this index. */
export const nodeName = (trace: Trace, node: number): number => trace.ids?.[node] ?? node;

/** "Node 26", "Process 1", "Request A": a lane at the beginning of a sentence. */
export const laneName = (trace: Trace, node: number): string => namesOf(trace).head(node);

/** The same where there is little room: "N26", "A", "Store". */
export const laneInShort = (trace: Trace, node: number): string =>
  `${trace.lanes?.[node] ? '' : laneNoun(trace).charAt(0)}${namesOf(trace).short(node)}`;

/** Nodes that the judge plays: every other one has started. All that is known of them is what they send. */
export function playedByJudge({ nodes, lanes, events }: Trace): ReadonlySet<number> {
  if (lanes) return new Set();
  const started = new Set(events.filter(({ kind }) => kind === 'start').map(({ node }) => node));
  return new Set(started.size === 0 ? [] : [...Array(nodes).keys()].filter((node) => !started.has(node)));
}
