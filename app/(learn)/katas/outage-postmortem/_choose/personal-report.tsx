/** What an incident's page shows of an outage that the learner chose. */
import type { PersonalIncident } from '#server/cohorts/incident/personal.ts';
import { PersonalForm } from './personal-form.tsx';
import { ReportButton } from './report-button.tsx';

export function PersonalReport({ incident, editable }: { incident: PersonalIncident; editable: boolean }) {
  return (
    <>
      <p className="mt-1 text-13 text-ink-2">
        An outage of your own choice. It has no model answers, so outside a class nobody checks your analysis.
        {!incident.started && ' Try the link now: you can’t change it once you start.'}
      </p>
      <ReportButton url={incident.url} />
      {editable && (
        <div className="verdict-folds print:hidden">
          <PersonalForm title={incident.started ? 'Edit the title' : 'Edit the title or link'} edited={incident} />
        </div>
      )}
    </>
  );
}
