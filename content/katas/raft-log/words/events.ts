/** Words for a replica's events, derived from its state before and after. */
import { clusterEvent, said } from '#content/families/cluster/words/events.ts';
import { nodesInWords, sentInShort } from '#content/families/cluster/words/table.ts';
import { inLine, numberIn, sameValue } from '#content/words/reading.ts';
import { before, type Scene } from '#content/words/scene.ts';
import type { EventWords } from '#content/words/telling.ts';
import { isNodeFault } from '#contract/verdict/faults.ts';
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { logMessage } from './messages.ts';
import { named, quoted, type Replica, replicaIn, shared, votesBehind } from './replica.ts';

interface Moment {
  scene: Scene;
  index: number;
  event: TraceEvent;
  was: Replica;
  is: Replica;
  disk: Replica;
}

export function logEvent(scene: Scene, index: number): EventWords {
  const event = scene.trace.events[index]!;
  const was = replicaIn((before(scene, index) ?? event).state);
  const moment = { scene, index, event, was, is: replicaIn(event.state), disk: replicaIn(event.ledger?.disk) };
  const words = clusterEvent(moment, { starts, restarts: starts, goesDown, receives, acts });
  if (event.ledger?.unfinished) return said(words.action, 'ends in an error', ['ends in an error'], 'error');
  return event.ledger?.malformed
    ? said(words.action, 'its state is malformed', ['malformed state'], 'malformed')
    : words;
}

/** A lost entry's story needs only the faults, the wins, the changes of logs and commits, and the last votes. */
export function isMinor(scene: Scene, index: number): boolean {
  const { trace, cited } = scene;
  const harm = [...cited].find((one) => trace.events[one]?.ledger?.lost);
  const { kind, state } = trace.events[index]!;
  if (harm === undefined || isNodeFault(kind) || votesBehind(trace, harm).includes(index)) return false;
  return sameValue({ ...replicaIn(state), term: 0 }, { ...replicaIn(before(scene, index)?.state), term: 0 });
}

function starts({ event, is }: Moment): EventWords {
  const holds = `with ${named(is.log) || 'an empty log'}`;
  const outcome = `${is.role} in term ${is.term}, ${holds}`;
  if (event.kind !== 'start') return said('Restarts', outcome, ['restarts', holds], 'restarts');
  return said('Starts', outcome, is.log.length > 0 ? ['starts', holds] : [], 'starts');
}

function goesDown({ is, disk }: Moment, action: string, label: string): EventWords {
  const unsaved = is.term > disk.term ? `term ${is.term}` : quoted(is.log.slice(shared(is.log, disk.log)));
  if (unsaved) return said(action, `it had not saved ${unsaved}`, [`${label},`, `${unsaved} unsaved`], label);
  return said(action, `its disk keeps ${named(disk.log) || 'an empty log'}`, [label], label);
}

function receives(moment: Moment, message: TraceMessage): EventWords {
  const action = `Receives ${logMessage(message).received} ${moment.scene.names.inText(message.from)}`;
  const term = numberIn(message.body, 'term') ?? 0;
  return withChanges(moment, term === moment.was.term ? action : `${action}, sent in term ${term}`);
}

function acts(moment: Moment): EventWords {
  const { scene, index, event } = moment;
  const { call, given } = event.ledger ?? {};
  if (call === 'follow') return votes(moment);
  if (call === 'propose') return withChanges(moment, `Gets the command “${inLine(given, 8)}”`);
  if (call !== 'lead') return withChanges(moment, 'Gets a tick');
  const voters = votesBehind(scene.trace, index).map((vote) => scene.trace.events[vote]!.node);
  return withChanges(
    moment,
    voters.length > 0 ? `Is elected by ${nodesInWords(scene.names, voters)}` : 'Elects itself',
  );
}

/** If the winner lacks one of the voter's entries, as in Figure 8, this says why it gets the vote all the same. */
function votes(moment: Moment): EventWords {
  const { scene, index, disk } = moment;
  const winner = scene.trace.events.find(({ ledger }, later) => later > index && ledger?.call === 'lead');
  const name = winner ? scene.names.inText(winner.node) : 'another node';
  const { action, outcome } = withChanges(moment, `Votes for ${name}`);
  const { log } = replicaIn(winner?.ledger?.disk);
  const own = disk.log.at(-1)?.term ?? 0;
  const theirs = log.at(-1)?.term ?? 0;
  if (theirs <= own || shared(disk.log, log) === disk.log.length)
    return said(action, outcome, [`votes for ${name}`], 'votes');
  const why = `${name}’s log ends in term ${theirs} and its own in term ${own}, so ${name} is more up to date`;
  return said(action, why, [`votes for ${name}:`, `last term ${theirs} beats ${own}`], `term ${theirs} beats ${own}`);
}

function withChanges(moment: Moment, action: string): EventWords {
  const changes = changesIn(moment, named);
  const outcome = [...changes, sentInShort(moment.event, moment.scene.names, logMessage)].filter(Boolean).join(', ');
  const briefs = changesIn(moment, quoted);
  return said(action, outcome, changes.length > 1 ? briefs.slice(-2) : changes, briefs.at(-1));
}

function changesIn({ was, is }: Moment, name: typeof named): string[] {
  const kept = shared(was.log, is.log);
  const verb = is.role === 'leader' ? 'leads' : was.role === 'leader' ? 'steps down in' : 'enters';
  const committed = is.commit > is.log.length ? 'beyond its log' : name(is.log.slice(was.commit, is.commit));
  return [
    (is.term !== was.term || is.role !== was.role) && `${verb} term ${is.term}`,
    kept < was.log.length && `drops ${name(was.log.slice(kept))}`,
    kept < is.log.length && `adds ${name(is.log.slice(kept))}`,
    is.commit > was.commit && `commits ${committed}`,
    is.commit < was.commit && `commit falls to ${is.commit}`,
  ].filter((change) => change !== false);
}
