/** Replaces work on another cohort's own incident, for an instructor who followed a link from their learner's page. */
import { titled } from '../shell/titled.ts';

const heading = 'Work on another cohort’s incident';

export const withheldTitle = titled(heading);

export function Withheld() {
  return (
    <main id="main" tabIndex={-1} className="page outline-none">
      <h1>{heading}</h1>
      <p className="mt-2 max-w-[68ch] text-ink-2">
        This learner analysed an incident set by the instructor of another cohort. Only that cohort can read and review
        the analysis, because it retells the incident.
      </p>
    </main>
  );
}
