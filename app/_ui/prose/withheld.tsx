/** Replaces work on a private incident, for someone who followed a link from its learner's page. */
import { titled } from '../shell/titled.ts';

const heading = 'Work on a private incident';

export const withheldTitle = titled(heading);

export function Withheld() {
  return (
    <main id="main" tabIndex={-1} className="page outline-none">
      <h1>{heading}</h1>
      <p className="mt-2 max-w-[68ch] text-ink-2">
        This learner analysed an incident that another cohort set, or an outage of their own choice. Only its reviewers
        can read the analysis, because it retells the incident.
      </p>
    </main>
  );
}
