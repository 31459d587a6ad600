/** Says that an analysis is open, and leads back to it. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { AttemptDetail } from '#domain/work/attempt/detail.ts';
import { attemptName } from '#ui/attempt/mode-words.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { incidentName } from '#ui/prose/incident-name.ts';

interface OpenAnalysisProps {
  attempt: Pick<AttemptDetail, 'incident' | 'mode' | 'number'>;
  titles: IncidentTitles;
}

export function OpenAnalysis({ attempt, titles }: OpenAnalysisProps) {
  if (attempt.incident === null) return null;
  return (
    <p className="note mt-3 flex-wrap items-center">
      <span className="grow wrap-anywhere">
        <b>{attemptName(attempt)}, in progress:</b> <bdi>{incidentName(attempt.incident, titles)}</bdi>.
      </span>
      <Link className={buttonClass({ look: 'primary' })} href={`/katas/outage-postmortem/${attempt.incident}`}>
        Continue attempt
      </Link>
    </p>
  );
}
