/** Follows a breach back to the first broken rule that led to it: on the same node, in the same term, and earlier. */
import type { BrokenRule } from '#grader/kit/scenario/scenario.ts';
import { isStart } from '#grader/sim/world/schedule.ts';
import { grantsVote } from '../world/protocol.ts';
import type { NodeBook, Turn } from './books/book-entries.ts';
import { Books } from './books/books.ts';
import { electionMinMs } from './books/election-timers.ts';
import type { Observed } from './play/player.ts';
import { candidacyStartsNewTerm, electionNotEarly, electionNotLate } from './rules/elections.ts';
import { deposedLeaderSilent, heartbeatInterval, singleLeaderPerTerm } from './rules/leaders.ts';
import { leaderElected, leaderStays, partitionMajorityElects } from './rules/live.ts';
import { leaderHasMajority } from './rules/majorities.ts';
import { leaderLeadsOn, leaderStoodForElection } from './rules/roles.ts';
import type { Rule } from './rules/rule.ts';
import { durableBeforeSend, higherTermAdopted, olderTermRefused, termNeverFalls } from './rules/terms.ts';
import { oneVotePerTerm, savedVoteIsOfSavedTerm, voteGrantedWhenFree, voteKeptWithinTerm } from './rules/votes.ts';

/** The ways to claim a term without having won it. */
const usurping = [higherTermAdopted, leaderStoodForElection, leaderHasMajority, deposedLeaderSilent];
const forgetting = [voteKeptWithinTerm, termNeverFalls];

interface Breach extends BrokenRule {
  /** The last event that it cites. */
  turn: Turn;
}

/** Null if the breach is a mistake of its own, or if the execution does not show what led to it. */
export function causeOf(observed: Observed, rule: string): BrokenRule | null {
  let cause: Breach | undefined;
  let next = causeBehind(breachIn(observed, { rule, finding: observed.findings.get(rule)! }), observed);
  for (; next !== undefined; next = causeBehind(next, observed)) cause = next;
  return cause ? { rule: cause.rule, finding: { ...cause.finding, atFault: cause.turn.node.index } } : null;
}

/** One step back. No rule leads back to itself, so the steps end. */
function causeBehind({ rule, finding, turn }: Breach, observed: Observed): Breach | undefined {
  const cited = finding.causes.map((event) => observed.happened[event] as Turn);
  const first = cited[0] as Turn;
  const own = (rules: readonly Rule[], wanted: (earlier: Turn) => boolean) =>
    firstBreach(observed, rules, (one) => one.node === turn.node && one.event <= turn.event && wanted(one));
  switch (rule) {
    case singleLeaderPerTerm.id: {
      // Its sentence ends with the two claims.
      const claims = cited.slice(-2);
      return (
        firstBreach(observed, usurping, (one) => claims.includes(one)) ??
        // Several nodes may have voted twice, and the cause must name the same one as the harm.
        firstBreach(observed, [oneVotePerTerm], (one) => cited.slice(0, -2).includes(one)) ??
        firstBreach(observed, [oneVotePerTerm], (one) =>
          claims.some((claim) => one.event < claim.event && elects(one, claim)),
        )
      );
    }
    case oneVotePerTerm.id: {
      const lost = observed.happened
        .slice(first.event, turn.event + 1)
        .filter(({ kind, cutShort }) => kind !== 'crash' && !cutShort)
        .find(({ node, term, vote }) => node === turn.node && (term < first.term || vote !== first.vote));
      if (first.election && first.vote !== first.node.id) return own([candidacyStartsNewTerm], (one) => one === first);
      if (lost && isStart(lost.kind) && !isSaved(first, lost)) {
        const unsaved = own([durableBeforeSend], (one) => one === first && !isSaved(first, first));
        if (unsaved) return unsaved;
      }
      return own(forgetting, (one) => one === lost) ?? own([olderTermRefused], (one) => one === turn);
    }
    case termNeverFalls.id:
      // The first cited event is the crash.
      if (first.kind !== 'crash' || (first.disk?.term ?? 0) >= first.term) return undefined;
      return own([durableBeforeSend], ({ term }) => term === first.term);
    case voteGrantedWhenFree.id:
      if (turn.vote === -1 || cited.length > 1) return undefined;
      return own(
        [higherTermAdopted, savedVoteIsOfSavedTerm],
        ({ term, vote }) => term === turn.term && vote === turn.vote,
      );
    case electionNotLate.id:
      return own(
        [higherTermAdopted],
        (one) => one !== first && one !== turn && cited.includes(one) && one.term === first.term,
      );
    case leaderElected.id:
    case leaderStays.id:
    case partitionMajorityElects.id:
      // With one citation, no leader emerged. With two, the first is the win of a leader that did not last.
      if (cited.length === 1) return firstBreach(observed, [electionNotLate, heartbeatInterval], () => true);
      return own([electionNotEarly, leaderLeadsOn], (one) => one === turn) ?? missedBeat(first, turn, observed);
    default:
      return undefined;
  }
}

/** Whether a later turn's disk has this turn's term and vote. */
const isSaved = ({ term, vote }: Turn, { disk }: Turn): boolean => disk?.term === term && disk.vote === vote;

/** Whether a turn votes for the claimant in the claimed term. Standing for election is a vote for oneself. */
const elects = ({ node, term, election, sent }: Turn, claim: Turn): boolean =>
  term === claim.term &&
  (node === claim.node ? election : grantsVote(sent.filter(({ to }) => to === claim.node.index)));

/** The leader is to blame if a follower stood after a whole timeout without a heartbeat. */
function missedBeat(win: Turn, end: Turn, observed: Observed): Breach | undefined {
  const beat = observed.happened.findLast(
    ({ node, received }) => node === end.node && received?.message.type === 'AppendEntries',
  );
  if (!end.election || beat === undefined || end.at - beat.at < electionMinMs) return undefined;
  return firstBreach(observed, [heartbeatInterval], ({ node, event }) => node === win.node && event >= win.event);
}

const breachIn = ({ happened }: Observed, broken: BrokenRule): Breach => ({
  ...broken,
  turn: happened[Math.max(...broken.finding.causes)] as Turn,
});

/** The earliest breach of one of these rules in a wanted turn. */
function firstBreach(observed: Observed, rules: readonly Rule[], wanted: (turn: Turn) => boolean): Breach | undefined {
  const breaches = rules.flatMap((rule) => {
    const finding = observed.findings.get(rule.id);
    if (finding === undefined) return [];
    const breach = breachIn(observed, { rule: rule.id, finding });
    // The sentences of a rule with a deadline need the timers as they stood, which nobody keeps.
    return wanted(breach.turn) ? breach : rule.due ? [] : (laterBreach(observed, rule, wanted) ?? []);
  });
  return breaches.toSorted((a, b) => a.turn.event - b.turn.event)[0];
}

/** The player keeps only each rule's first breach, which may be another node's. So this goes through the books again. */
function laterBreach({ happened, written }: Observed, rule: Rule, wanted: (turn: Turn) => boolean): Breach | undefined {
  const { ids, disks } = written().world;
  const seen: Turn[] = [];
  const books = new Books(ids, disks, [], seen, []);
  for (const turn of happened) {
    const again = { ...turn, node: books.nodes[turn.node.index] as NodeBook };
    const found = wanted(turn) && !turn.cutShort && turn.malformed === null ? rule.check(again, books) : null;
    if (found) return { rule: rule.id, finding: { ...found, by: found.by === again ? turn : found.by }, turn };
    seen.push(again);
    books.record(again);
  }
  return undefined;
}
