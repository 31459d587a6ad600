/** The operator's first steps on a new installation. */
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import type { InstallationSteps } from '#server/summaries/installation/first-steps.ts';
import type { ChecklistItem } from '#ui/controls/checklist.tsx';

export const listInstallationSteps = ({
  cohort,
  hasInstructors,
  reports,
  isOpen,
  url,
}: InstallationSteps): ChecklistItem[] => [
  {
    done: cohort !== null,
    title: 'Create a cohort',
    note:
      cohort === null
        ? 'For a class, a team or a reading group. You’ll be its first instructor.'
        : 'See the cohort’s page for what to do next.',
    action: { label: 'Create cohort', href: '/cohorts' },
  },
  {
    done: hasInstructors,
    title: 'Appoint instructors',
    note: hasInstructors
      ? 'Another instructor has been appointed.'
      : 'They need an account first. Appoint them on the cohort’s page, under Instructors.',
    action: cohort === null ? null : { label: 'Open cohort', href: `/cohorts/${cohort}` },
  },
  {
    done: isOpen,
    title: 'Open the site to the network',
    note: isOpen
      ? `The site is available at ${url}.`
      : 'The site is only reachable from this machine. Put an HTTPS proxy in front of it, and restart it with PUBLIC_URL set to the proxy’s address.',
    action: { label: 'Read how', href: '/help/operating#put-it-behind-https' },
  },
  {
    done: reports > 0,
    title: 'Import outage reports (optional)',
    note:
      reports > 0
        ? `${reports} of ${incidents.length} reports imported. Add more under Publications.`
        : 'The site checks a learner’s quotation only if you’ve imported that report. Start with the incidents you’ll teach.',
    action: { label: 'Open publications', href: '/publications' },
  },
];
