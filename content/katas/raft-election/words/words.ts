/** The words of the Raft election kata. */
import type { KataWords } from '#content/words/kata-words.ts';
import { before, type Scene } from '#content/words/scene.ts';
import type { KataTelling } from '#content/words/telling.ts';
import type { TraceEvent, Trace, TraceMessage } from '#contract/verdict/trace.ts';
import { brokenRoles } from './broken-roles.ts';
import { brokenTerms, restartsHalfSaved } from './broken-terms.ts';
import { brokenTiming } from './broken-timing.ts';
import { electionDiagram } from './diagram.ts';
import { electionEvent } from './events.ts';
import { heartbeatFolding, leadersInWords, outlineOf } from './summary.ts';
import { purposeOf, electionMessage, termOf } from './messages.ts';
import { momentAt } from './moment.ts';
import { networkRemarks } from './network.ts';
import { nodeStateOf } from './node-state.ts';
import { electionState } from './state.ts';
import { electionTable, electionTableNote } from './table.ts';
import { votesOf } from './votes.ts';

export const words: KataWords = {
  laneNoun: 'Node',
  time: 'milliseconds',
  recognises: ({ ids, events }) => ids !== undefined || events.some(isOfElection),
  tell: electionTelling,
  state: electionState,
  table: electionTable,
  tableNote: electionTableNote,
  summary: leadersInWords,
  folding: heartbeatFolding,
  // Schedules carry on after a violation, and a node may poll its clock every few milliseconds.
  endsAtViolation: true,
  hidesIdleTimers: true,
  outline: outlineOf,
  diagram: electionDiagram,
};

/** A node whose state is unreadable still has a disk, or sends Raft's messages. */
function isOfElection({ state, ledger = {}, message, sent = [] }: TraceEvent): boolean {
  if ('currentTerm' in state || 'disk' in ledger) return true;
  return [message, ...sent].some((one) => one && purposeOf(one) !== 'other');
}

const breaches = { ...brokenRoles, ...brokenTerms, ...brokenTiming };
const grantedAgain = { label: 'granted again', brief: 'same vote' };

export function electionTelling(base: Scene): KataTelling {
  const { trace, names } = base;
  const scene = { ...base, votes: votesOf(trace, names), firstLeader: firstLeaders(trace) };
  const foreign = foreignMessages(base);
  const repeated = repeatedGrants(trace);
  return {
    event: (index) => electionEvent(momentAt(scene, index)),
    message: (message: TraceMessage) =>
      repeated.has(message.id) && !foreign.has(message.id)
        ? grantedAgain
        : electionMessage(message, foreign.has(message.id)),
    remarks: networkRemarks(trace, names),
    breach(rule, index) {
      const moment = momentAt(scene, index);
      return restartsHalfSaved(rule, moment) ?? (Object.hasOwn(breaches, rule) ? breaches[rule]!(moment) : null);
    },
  };
}

function firstLeaders({ events }: Trace): ReadonlyMap<number, number> {
  const found = new Map<number, number>();
  events.forEach((event, index) => {
    const { role, term } = nodeStateOf(event);
    if (role === 'leader' && term !== null && !found.has(term)) found.set(term, index);
  });
  return found;
}

/** Messages whose term differs from their receiver's. */
function foreignMessages(scene: Scene): ReadonlySet<number> {
  const found = new Set<number>();
  scene.trace.events.forEach(({ kind, message }, index) => {
    const earlier = before(scene, index);
    if (kind !== 'receive' || !message || !earlier) return;
    if (termOf(message) !== nodeStateOf(earlier).term) found.add(message.id);
  });
  return found;
}

/** Messages that repeat a vote which their receiver already got in another message. */
function repeatedGrants({ events }: Trace): ReadonlySet<number> {
  const firstIds = new Map<string, number>();
  const found = new Set<number>();
  for (const { kind, message } of events) {
    if (kind !== 'receive' || !message || purposeOf(message) !== 'grants') continue;
    const vote = `${message.from} ${message.to} ${termOf(message)}`;
    if (!firstIds.has(vote)) firstIds.set(vote, message.id);
    else if (firstIds.get(vote) !== message.id) found.add(message.id);
  }
  return found;
}
