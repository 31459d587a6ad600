/**
 * Stored hints and steps go by their numbers in the version that serves their attempt. When those change, this moves
 * what learners have opened and reached.
 */
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { outline } from '#content/folder-files/outline.ts';
import {
  type HintMoves,
  hintMovesBetween,
  movesNoHint,
  type NumberedHint,
  type StepMoves,
  stepMoves,
  withWithdrawn,
} from '#content/folder-files/renumber.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';
import { readMaterial } from './read-material.ts';
import { oncePerVersion, parseStored } from './read-version.ts';

/** The attempts at an own kata that one version serves. */
interface Served {
  kata: string;
  contract: number;
}

/**
 * For the moment when the version with the `next` files takes over from the one numbered `earlier`. Nothing moves if
 * that one can no longer be parsed.
 */
export async function moveProgress(
  transaction: Prisma.TransactionClient,
  served: Served,
  earlier: number,
  next: FolderFiles,
): Promise<void> {
  const from = await readOutline(transaction, served.kata, earlier);
  if (from === null) return;
  const to = outline(next);
  const hints = await readNumberedHints(transaction, served.kata, earlier);
  await moveHints(transaction, served, hintMovesBetween(hints, to.hints));
  await moveSteps(transaction, served, stepMoves(from.steps, to.steps));
}

const readOutline = oncePerVersion((files) => parseStored(outline, files));

/** Bounds the parsing. A hint that returns after more versions than this counts as a new one. */
const recalledVersionsMax = 20;

/** The hints that stored numbers mean while `version` serves. Its predecessors tell which were withdrawn. */
async function readNumberedHints(reading: Reading, kata: string, version: number): Promise<NumberedHint[]> {
  const recalled = await reading.$queryRaw<{ number: number }[]>`
    select v.number from "KataVersion" serving join "KataVersion" v using (kata, contract)
    where kata = ${kata} and serving.number = ${version}::int and v.number <= serving.number
    order by v.number desc limit ${recalledVersionsMax}::int`;
  let hints: NumberedHint[] = [];
  for (const { number } of recalled.toReversed()) {
    const outlined = await readOutline(reading, kata, number);
    hints = outlined === null ? [] : withWithdrawn(hints, outlined.hints);
  }
  return hints;
}

/**
 * The number to store for a hint that a page showed. That page may have loaded before the kata's version was added.
 * Undefined if its version had no such hint.
 */
export async function currentHintNumber(
  reading: Reading,
  kata: Kata,
  { hint, version }: { hint: number; version?: number | undefined },
): Promise<number | undefined> {
  if (!kata.own || version === undefined || version >= kata.own.version)
    return hint <= (await readMaterial(reading, kata)).texts.hints.length ? hint : undefined;
  const shown = await readOutline(reading, kata.slug, version);
  const current = await readNumberedHints(reading, kata.slug, kata.own.version);
  return hintMovesBetween(shown?.hints ?? [], current).numbers[hint - 1];
}

/** Hints that become one keep the time at which the first was opened. */
export async function moveHints(
  transaction: Prisma.TransactionClient,
  served: Served,
  moves: HintMoves,
): Promise<void> {
  if (movesNoHint(moves)) return;
  // An update would trip over the primary key, which PostgreSQL checks row by row.
  await transaction.$executeRaw`
    with earlier as (
      delete from "HintUse" u using "Attempt" a
      where a.id = u."attemptId" and a.kata = ${served.kata} and a.contract = ${served.contract}::int
      returning u.*)
    insert into "HintUse" ("attemptId", hint, "openedAt")
    select "attemptId", coalesce((${moves.numbers}::int[])[hint], hint + ${moves.shift}::int), min("openedAt")
    from earlier group by 1, 2
    on conflict do nothing`;
}

/**
 * Only practice has a lesson, and so only its submissions have `steps`, which a trigger derives again. With `version`,
 * it moves only that version's verdicts.
 */
export async function moveSteps(
  transaction: Prisma.TransactionClient,
  { kata, contract, version }: Served & { version?: number },
  moves: StepMoves | null,
): Promise<void> {
  if (moves === null) return;
  const json = (value: unknown) => Prisma.sql`${JSON.stringify(value)}::jsonb`;
  const held = Prisma.sql`${json(moves.held)} -> (s.steps #>> '{within,stage}') -> (s.steps #>> '{within,held}')::int`;
  await transaction.$executeRaw`
    update "Submission" s set verdict = jsonb_set_lax(
      jsonb_set(verdict, '{steps,perStage}', ${json(moves.perStage)}),
      '{steps,within,held}', ${held}, false, 'return_target')
    from "Attempt" a
    where a.id = s."attemptId" and a.kata = ${kata} and a.contract = ${contract}::int
      and s.steps -> 'perStage' = ${json(moves.earlierPerStage)}
      ${version === undefined ? Prisma.empty : Prisma.sql`and verdict -> 'version' = ${json(version)}`}`;
}
