/** Plays one schedule for the judge: logs its turns, and ends it early if the rest could teach nothing. */
import type { Steps } from '#grader/check/steps.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Player } from '../world/player.ts';
import type { LogSchedule } from '../world/schedule.ts';
import type { Turn } from '../world/turn.ts';
import { type Books, booksOf } from './rules/books.ts';
import { sendsNonsense } from './rules/leaders.ts';
import { inFlightMax } from './rules/progress.ts';
import { StandIn } from './stand-in.ts';

/**
 * If the network duplicates at random, even one request per reply makes the messages multiply. That is not the leader's
 * fault, so such an execution just ends, with this many in flight.
 */
const amongDuplicatesMax = 150;

export function* played(player: Player, schedule: LogSchedule, subject: Subject, log: Log): Steps<Books> {
  const { fates, network } = schedule.world;
  const isDuplicating = fates === null && network.duplication > 0;
  let hasFlooded = false;
  const execution = yield* player.play(schedule, subject, {
    standIn: (environment) => new StandIn(environment),
    goesOn(turn, inFlight) {
      logTurn(log, turn);
      if (isDuplicating && inFlight > amongDuplicatesMax) return false;
      hasFlooded = inFlight > inFlightMax;
      return !hasFlooded && !sendsNonsense(turn);
    },
  });
  return booksOf(execution, hasFlooded);
}

function logTurn(log: Log, { at, node, kind, call, received, sent, before, after, disk }: Turn): void {
  const leads = after.state === 'Leader';
  log.event(
    at,
    node,
    received?.id ?? -1,
    after.currentTerm,
    Number(leads),
    after.log.length,
    after.commitIndex,
    disk.log.length,
  );
  for (const { to, message } of sent)
    if (message.type === 'AppendEntries')
      log.answer(to, message.prevLogIndex, message.entries.length, message.leaderCommit);
  if (call?.method === 'lead') log.reached('Leaders');
  if (call?.method === 'propose') log.reached('Proposals');
  if (leads && after.commitIndex > before.commitIndex) log.reached('Commits');
  if (kind === 'crash') log.reached('Crashes');
}
