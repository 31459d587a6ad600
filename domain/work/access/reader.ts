/**
 * Who is reading. A reader carries the connection, so no read in domain/work can be called without one. The other
 * files in this folder say what each reader sees.
 */
import type { Database } from '#prisma/client.ts';
import type { Prisma } from '#prisma/generated/client.ts';

interface Connection {
  database: Prisma.TransactionClient;
  /** `$select` on a pool, which saves CPU time, and `$queryRaw` in a transaction. */
  select: Database['$select'];
}

export interface Person {
  id: string;
  operator: boolean;
}

/** A signed-in person. They see their own work and what is shared with them, unless a hiding closes it. */
export interface Viewer extends Connection, Person {
  kind: 'viewer';
  /** Reads a fact about the account only once, so make a new viewer after a write, or for each read of a stream. */
  remember<Fact>(name: string, read: () => Promise<Fact>): Promise<Fact>;
}

/** A cohort's staff or its platform. It sees what the cohort's learners have consented to, and its own exams. */
export interface CohortReader extends Connection {
  kind: 'cohort';
  id: string;
}

type Purpose =
  /** Makes a learner's record of completion or of a track, or checks it for anybody who has its link. */
  | 'record'
  /** Judges and ends everybody's work, and shows it to nobody. A notice by mail names only its recipient's own. */
  | 'worker'
  /** Judges stored submissions again, for an operator or for an assignment's instructors. */
  | 'regrade'
  /** Derives stored values for rows that no worker wrote, such as an earlier release's or the demo's. */
  | 'backfill'
  /** Counts everybody's jobs and verdicts, for a place in the queue or the operator's figures. It shows no work. */
  | 'queue';

/** Sees everything, for one of these purposes. */
export interface Unrestricted extends Connection {
  kind: 'unrestricted';
  purpose: Purpose;
}

declare const seen: unique symbol;
/** An id has it too, or `{ ...row, id: other }` would count as seen. */
type Brand = { readonly [seen]: true };

/** A row that a reader was allowed to see. Only domain/work makes one, and the reads that follow from it demand one. */
export type Seen<Row> = Row & Brand & (Row extends { id: string } ? { id: Brand } : unknown);

function connection(database: Prisma.TransactionClient): Connection {
  // A transaction inherits its pool's `$select`, which would run outside it. Only a pool can disconnect.
  const isPool = '$disconnect' in database;
  return { database, select: isPool ? (database as Database).$select : database.$queryRaw.bind(database) };
}

/** Viewers of one account may share their `facts`, as those of one page do. */
export const viewerReader = (
  database: Prisma.TransactionClient,
  { id, operator }: Person,
  facts = new Map<string, Promise<unknown>>(),
): Viewer => ({
  kind: 'viewer',
  ...connection(database),
  id,
  operator,
  remember<Fact>(name: string, read: () => Promise<Fact>) {
    if (!facts.has(name)) facts.set(name, read());
    return facts.get(name) as Promise<Fact>;
  },
});

export const cohortReader = (database: Prisma.TransactionClient, id: string): CohortReader => ({
  kind: 'cohort',
  ...connection(database),
  id,
});

export const unrestricted = (database: Prisma.TransactionClient, purpose: Purpose): Unrestricted => ({
  kind: 'unrestricted',
  ...connection(database),
  purpose,
});
