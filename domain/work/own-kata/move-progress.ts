/**
 * Stored hints and steps go by their numbers in the version that serves their attempt. When those change, this moves
 * what learners have opened and reached.
 */
import { FolderError, type FolderFiles } from '#content/folder-files/layout.ts';
import { outline, releasedHintMoves, releasedSteps } from '#content/folder-files/outline.ts';
import {
  hintMovesBetween,
  movesNoHint,
  stepMoves,
  type HintMoves,
  type StepMoves,
} from '#content/folder-files/renumber.ts';
import { readNumberedHints, readOutline } from '#domain/kata/numbered-hints.ts';
import { readVersion } from '#domain/kata/read-version.ts';
import { Prisma } from '#prisma/generated/client.ts';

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

/** Hints that become one keep the time at which the first was opened. */
async function moveHints(transaction: Prisma.TransactionClient, served: Served, moves: HintMoves): Promise<void> {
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
async function moveSteps(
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

/**
 * The fifth release began a hint or step at every line that starts with `## `, and moved nothing when a version was
 * added. This brings the numbers that it stored up to date. The kata's mark goes in the same transaction, so of several
 * machines one does the work, and a crash leaves it undone.
 */
export async function renumberReleased(transaction: Prisma.TransactionClient, kata: string): Promise<void> {
  const where = { slug: kata, hasReleasedNumbers: true };
  const { count } = await transaction.ownKata.updateMany({ where, data: { hasReleasedNumbers: false } });
  if (count === 0) return;
  const contracts = await transaction.$queryRaw<Contract[]>`
      select contract, array_agg(number order by number) as versions from "KataVersion"
      where kata = ${kata} group by contract`;
  for (const contract of contracts)
    await renumberContract(transaction, kata, contract).catch((error: unknown) => {
      // No page can show such a version's hints or steps, and it must not keep the site from starting.
      if (!(error instanceof FolderError)) throw error;
    });
}

interface Contract {
  contract: number;
  /** The last serves its attempts. */
  versions: number[];
}

/** A verdict names the version that counted its steps. A hint's use names none, and pages took it for the newest's. */
async function renumberContract(transaction: Prisma.TransactionClient, kata: string, { contract, versions }: Contract) {
  const { files: serving } = await readVersion(transaction, kata, versions.at(-1)!);
  await moveHints(transaction, { kata, contract }, releasedHintMoves(serving));
  const { steps } = outline(serving);
  for (const version of versions) {
    const counted = releasedSteps((await readVersion(transaction, kata, version)).files);
    await moveSteps(transaction, { kata, contract, version }, stepMoves(counted, steps));
  }
}
