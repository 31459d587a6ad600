/** An instructor who keeps the cohort's page open, or an exam's room. */
import { noteError } from './ledger.ts';
import { bareRefresh } from './tour.ts';
import { listen, pause, refresh, visit, type Visitor } from './visit.ts';

/** The page's shortest interval between two refreshes, in live-cohort.tsx. */
const everyMs = 1000;

/** Resolves once `over` aborts. Failures go into the ledger. */
export async function watchCohort(visitor: Visitor, cohort: string, path: string, over: AbortSignal): Promise<void> {
  const note = (error: unknown): void => noteError(visitor.ledger, 'cohort’s page', error);
  let told: string | undefined;
  let shown: string | undefined;
  let following: Promise<void> | null = null;

  async function follow(): Promise<void> {
    while (told !== shown && !over.aborted) {
      shown = told;
      await Promise.all([refresh(visitor, bareRefresh(path), 'cohort').catch(note), pause(everyMs, over)]);
    }
    following = null;
  }

  await visit(visitor, { page: { path }, then: [] }, 'cohort').catch(note);
  for await (told of listen(visitor, `/api/cohorts/${cohort}/events`, over)) {
    // The stream begins with the pulse that the page already shows.
    shown ??= told;
    if (told !== shown) following ??= follow();
  }
  await following;
}
