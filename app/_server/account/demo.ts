/** What a visitor may know of the demo data. */
import { database } from '../database.ts';

/** The demo instructor's email, or null without a demo. If someone has changed it to a real address, it stays private. */
export const selectOptionalDemo = (): Promise<{ email: string } | null> =>
  database().account.findUnique({
    where: { email: 'instructor@demo.invalid', demo: true, removedAt: null },
    select: { email: true },
  });
