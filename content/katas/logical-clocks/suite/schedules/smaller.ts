/** Candidates for shrinking: smaller schedules that might show the same failure, boldest first. */
import { withoutChunks } from '#grader/check/shrink.ts';
import { type Claim, type Move, type Schedule, timesOf } from '../../world/schedule.ts';
import { writtenOut } from './written-out.ts';

/** Yields candidates for shrinking, boldest first. A seeded schedule is written out before anything is removed. */
export function* smallerSchedules(schedule: Schedule): Generator<Schedule> {
  if (schedule.network !== null) return yield writtenOut(schedule);
  const { afterMany, ...fresh } = schedule;
  if (afterMany) yield fresh;
  for (let process = schedule.processes - 1; process >= 0; process--)
    if (schedule.processes > 1) yield withoutProcess(schedule, process);
  for (const times of withoutChunks(timesOf(schedule))) yield only(schedule, times);
  yield* withLowerClaims(schedule);
  yield* withFewerMessages(schedule);
  yield* withSimplerClaims(schedule);
}

/** Keeps only the events at these times. Removing a send also removes its arrival, and removing an event its claim. */
function only(schedule: Schedule, times: readonly number[]): Schedule {
  const moves = schedule.moves.flatMap((move): Move[] => {
    if (!times.includes(move.at)) return [];
    if (move.kind === 'local' || move.arrivesAt === undefined || times.includes(move.arrivesAt)) return [move];
    const { arrivesAt: _, ...underWay } = move;
    return [underWay];
  });
  const left = timesOf({ moves });
  return { ...schedule, moves, claims: schedule.claims.filter(({ at }) => left.includes(at)) };
}

/**
 * Removing an event lowers later counts by one, or by two if its arrival goes too, so this lowers the claims to match.
 */
function* withLowerClaims(schedule: Schedule): Generator<Schedule> {
  const { claims } = schedule;
  if (!claims.some(({ lamport }) => lamport !== undefined)) return;
  const times = timesOf(schedule);
  for (const gone of times.toReversed()) {
    const left = times.filter((at) => at !== gone);
    for (const by of [1, 2]) yield only({ ...schedule, claims: claims.map((claim) => lower(claim, by)) }, left);
  }
}
const lower = (claim: Claim, by: number): Claim =>
  claim.lamport === undefined ? claim : { ...claim, lamport: Math.max(0, claim.lamport - by) };

/** Replaces an irrelevant message with a local event at each end, or only at the sender if it is still in flight. */
function* withFewerMessages(schedule: Schedule): Generator<Schedule> {
  const { moves } = schedule;
  for (const [index, move] of moves.entries()) {
    if (move.kind === 'local') continue;
    const { at, process, to, arrivesAt } = move;
    const ends: Move[] = [{ kind: 'local', at, process }];
    if (arrivesAt !== undefined) ends.push({ kind: 'local', at: arrivesAt, process: to });
    yield { ...schedule, moves: moves.toSpliced(index, 1, ...ends).sort((one, other) => one.at - other.at) };
  }
}

/** One false stamp is easier to understand than two. */
function* withSimplerClaims(schedule: Schedule): Generator<Schedule> {
  const { claims } = schedule;
  for (const [index, { at, lamport, vector }] of claims.entries()) {
    yield { ...schedule, claims: claims.toSpliced(index, 1) };
    if (lamport === undefined || vector === undefined) continue;
    yield { ...schedule, claims: claims.with(index, { at, vector }) };
    yield { ...schedule, claims: claims.with(index, { at, lamport }) };
  }
}

/** Removes a process with its moves, incoming messages and claims, and renumbers the later processes. */
function withoutProcess(schedule: Schedule, gone: number): Schedule {
  const renumbered = (process: number) => (process > gone ? process - 1 : process);
  const moves = schedule.moves.flatMap((move): Move[] => {
    if (move.process === gone || (move.kind === 'send' && move.to === gone)) return [];
    const process = renumbered(move.process);
    return [move.kind === 'local' ? { ...move, process } : { ...move, process, to: renumbered(move.to) }];
  });
  const claims = schedule.claims.map((claim) =>
    claim.vector ? { ...claim, vector: claim.vector.toSpliced(gone, 1) } : claim,
  );
  return only({ ...schedule, processes: schedule.processes - 1, moves, claims }, timesOf({ moves }));
}
