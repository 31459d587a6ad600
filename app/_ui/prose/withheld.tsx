/** Replaces work on a private incident or kata, for someone who followed a link from its learner's page. */
import { titled } from '../shell/titled.ts';

const heading = 'Work on a private incident or kata';

export const withheldTitle = titled(heading);

export function Withheld() {
  return (
    <main id="main" tabIndex={-1} className="page outline-none">
      <h1>{heading}</h1>
      <p className="mt-2 max-w-[68ch] text-ink-2">
        This learner worked on an incident or a kata that another cohort set, or on an outage of their own choice. Only
        its reviewers can read the work, because it gives its subject away.
      </p>
    </main>
  );
}
