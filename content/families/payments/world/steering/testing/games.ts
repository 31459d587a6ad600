/** The three katas' games, and what every position must satisfy. */
import { expect } from 'vitest';
import onTable from '#content/katas/idempotent-payments/world/steering/index.ts';
import onDynamo from '#content/katas/payments-on-dynamodb/world/steering/index.ts';
import onRedis from '#content/katas/payments-on-redis/world/steering/index.ts';
import { type Game, offeredIn, type Opening, type Position, steeredSchema } from '#contract/game/steering.ts';
import { draw } from '#grader/sim/world/draw.ts';
import { asData } from '../../schedule.ts';
import { firstRequest } from '../opening.ts';

export const steers = {
  'idempotent-payments': onTable,
  'payments-on-redis': onRedis,
  'payments-on-dynamodb': onDynamo,
};

/** Takes over as request A arrives. Unlike a level, it offers every move. */
export const atTheStart: Opening & { kind: 'counterexample' } = {
  kind: 'counterexample',
  step: 0,
  counterexample: {
    seed: 1,
    schedule: asData(firstRequest.schedule),
    violatedAt: 0,
    causes: [0],
    shrunkFrom: 1,
    trace: { nodes: 3, events: [{ at: 0, node: 0, kind: 'start', state: {} }] },
  },
};

const isDistinct = (values: readonly unknown[]): boolean => new Set(values).size === values.length;

export function expectSound(position: Position): void {
  steeredSchema.parse({ kind: 'position', position });
  const { lanes, marks, lines, flights, groups, told, breaches } = position;
  const choices = groups.flatMap((group) => group.choices);
  const othersOn = (own: number | null) => choices.flatMap(({ lane = own, offers }) => (lane === own ? offers : []));
  const letters = flights.map(({ letter }) => letter);
  const holds = {
    lanes: marks.every(({ lane }) => lane === null || lane < lanes.length),
    moves:
      marks.at(-1)!.move === told.length &&
      marks.every(({ move }, index) => [0, 1].includes(move - (marks[index - 1]?.move ?? 0))),
    words: marks.every(({ title, detail = '' }) => title.length <= 24 && detail.length <= 24),
    starts: lines.every(({ sentAt, to }) => to < lanes.length && ![undefined, null, to].includes(marks[sentAt]?.lane)),
    ends: lines.every(
      ({ sentAt, to, endedAt }) =>
        endedAt === null || (endedAt > sentAt && (marks[endedAt]!.lane === to || marks[endedAt]!.sign === 'drop')),
    ),
    flights:
      lines.flatMap(({ endedAt }, line) => (endedAt === null ? line : [])).join() ===
      flights.map(({ line }) => line).join(),
    names: isDistinct(offeredIn(position)),
    keys: flights.every(({ offers, line }) =>
      isDistinct([
        ...letters,
        ...[...offers, ...othersOn(marks[lines[line]!.sentAt]!.lane)].flatMap(({ key }) => key ?? []),
      ]),
    ),
    breaches: breaches.every((one) => one.marks.every((mark, index) => mark < (one.marks[index + 1] ?? marks.length))),
  };
  expect(
    Object.entries(holds).filter(([, isTrue]) => !isTrue),
    told.join('\n'),
  ).toEqual([]);
}

/** Makes random moves and checks each position. A seed favours some kinds of move, since even odds kill most servers. */
export async function walk(
  play: (game: Game) => Promise<Position>,
  opening: Opening,
  seed: number,
  length: number,
): Promise<{ position: Position; moves: string[] }> {
  function weightOf(move: string): number {
    // A new day is a new payment, which leaves the checks nothing to compare.
    if (move === 'wait day') return 0.005;
    return /^(effect|wake)/.test(move) ? 1 : draw(seed, move.charCodeAt(0), move.length) ** 3;
  }
  for (const moves: string[] = []; ;) {
    const position = await play({ opening, moves });
    expectSound(position);
    const offered = offeredIn(position);
    if (moves.length === length || offered.every((move) => move.startsWith('wait'))) return { position, moves };
    let left = draw(seed, 0, moves.length) * offered.reduce((sum, move) => sum + weightOf(move), 0);
    moves.push(offered.find((move) => (left -= weightOf(move)) <= 0)!);
  }
}
