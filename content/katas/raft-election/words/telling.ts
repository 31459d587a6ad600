/** Words for the events, messages and broken rules of an election's trace. */
import { networkRemarks } from '#content/families/cluster/words/network.ts';
import { before, type Scene } from '#content/words/scene.ts';
import type { KataTelling } from '#content/words/telling.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';
import { brokenRoles } from './broken-roles.ts';
import { brokenTerms, restartsHalfSaved } from './broken-terms.ts';
import { brokenTiming } from './broken-timing.ts';
import { electionEvent } from './events.ts';
import { purposeOf, electionMessage, termOf } from './messages.ts';
import { momentAt } from './moment.ts';
import { nodeStateOf } from './node-state.ts';
import { votesOf } from './votes.ts';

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
