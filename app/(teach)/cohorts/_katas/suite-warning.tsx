/** Tells a cohort's managers that an own kata's suite has failed. */
import { ownKataAddress } from '#contract/folder/upload.ts';
import { listSuiteFailures } from '#domain/work/own-kata/use.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { Link } from '#ui/controls/link.tsx';

interface SuiteWarningProps {
  /** They must manage the cohort. */
  actor: Actor;
  cohort: string;
  /** A hall may see the page, so it names no kata. */
  projected?: boolean;
}

export async function SuiteWarning({ actor, cohort, projected }: SuiteWarningProps) {
  const failures = actor.siteHasOwnKatas === false ? [] : await listSuiteFailures(asCohort(cohort));
  const titles = new Map(failures.map(({ kata, title }) => [kata, title]));
  if (titles.size === 0) return null;
  return (
    <p className="note note-ochre my-4 flex-wrap gap-y-1 wrap-anywhere">
      {titles.size === 1 ? 'Your kata’s suite has failed.' : 'Your katas’ suites have failed.'} No work is lost: a
      mended version will judge it.
      {[...titles].map(([kata, title]) => (
        <Link key={kata} href={ownKataAddress(cohort, kata)} className="font-medium underline">
          {projected ? 'See why' : <bdi>{title}</bdi>}
        </Link>
      ))}
    </p>
  );
}
