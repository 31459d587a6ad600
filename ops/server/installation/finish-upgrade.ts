/** What an upgrade needs and no migration can do. Call these after migrating, and before anything serves or judges. */
import { unrestricted } from '#domain/work/access/reader.ts';
import { withConnection } from '#prisma/connect.ts';
import { withPrisma } from '../with-prisma.ts';

/** Takes the parser of katas' texts. It costs one statement if no kata is marked. */
export async function renumberKatas(databaseUrl: string): Promise<void> {
  const { rows } = await withConnection(databaseUrl, (client) =>
    client.query<{ slug: string }>('select slug from "OwnKata" where "hasReleasedNumbers"'),
  );
  if (rows.length === 0) return;
  // Imported late: it needs the generated client.
  const { renumberReleased } = await import('#domain/work/own-kata/versions.ts');
  await withPrisma(databaseUrl, async (database) => {
    for (const { slug } of rows) await database.$transaction((transaction) => renumberReleased(transaction, slug));
  });
}

/** Takes the katas' starters, and steps that are already renumbered. It costs one statement if no lesson is left. */
export async function compareOldLessons(databaseUrl: string): Promise<void> {
  const { rowCount } = await withConnection(databaseUrl, (client) =>
    client.query('select from "Submission" where "stepsHash" is not null and comparison is null limit 1'),
  );
  if (rowCount === 0) return;
  const { compareLessons } = await import('#domain/work/submission/comparison.ts');
  await withPrisma(databaseUrl, (database) => compareLessons(unrestricted(database, 'backfill')));
}
