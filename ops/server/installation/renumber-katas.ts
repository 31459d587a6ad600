/** Finishes an upgrade that no migration can, because it takes the parser of katas' texts. */
import { withConnection } from '#prisma/connect.ts';
import { withPrisma } from '../with-prisma.ts';

/** Call it after migrating, and before anything serves or judges. It costs one statement if no kata is marked. */
export async function renumberKatas(databaseUrl: string): Promise<void> {
  const { rows } = await withConnection(databaseUrl, (client) =>
    client.query<{ slug: string }>('select slug from "OwnKata" where "hasReleasedNumbers"'),
  );
  if (rows.length === 0) return;
  // Imported late: it needs the generated client.
  const { renumberReleased } = await import('#domain/work/own-kata/move-progress.ts');
  await withPrisma(databaseUrl, async (database) => {
    for (const { slug } of rows) await database.$transaction((transaction) => renumberReleased(transaction, slug));
  });
}
