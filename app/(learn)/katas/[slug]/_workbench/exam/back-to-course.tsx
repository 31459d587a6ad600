import { Link } from '#ui/controls/link.tsx';

/** Leads from a trial to the page on which its exam was set. */
export const BackToCourse = ({ cohortId }: { cohortId: string }) => (
  <Link href={`/cohorts/${cohortId}/course`}>Back to the course</Link>
);
