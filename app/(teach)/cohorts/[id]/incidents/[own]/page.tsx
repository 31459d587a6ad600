/** The form for an instructor's own incident. The address holds its id, or `new`. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { Page } from '#app/(teach)/cohorts/_cohort/subpage.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { withdrawIncidentByForm } from '#server/cohorts/incident/actions.ts';
import { selectOptionalEdited } from '#server/cohorts/incident/own.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { Link } from '#ui/controls/link.tsx';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { OwnForm } from '../_incidents/own-form.tsx';

interface OwnIncidentPageProps {
  params: Promise<{ id: string; own: string }>;
}

const headingOf = (own: string): string => (own === 'new' ? 'Add an incident' : 'Edit incident');

export async function generateMetadata({ params }: OwnIncidentPageProps): Promise<Metadata> {
  const { id, own } = await params;
  const cohort = await selectManagedCohort(await requireActor(), id);
  return cohort?.leads ? titled(headingOf(own), cohort.name) : notFoundTitle;
}

export default async function OwnIncidentPage({ params }: OwnIncidentPageProps) {
  const [{ id, own }, actor] = await Promise.all([params, requireTeacher()]);
  const [cohort, incident] = await Promise.all([selectManagedCohort(actor, id), selectOptionalEdited(actor, own)]);
  if (!cohort?.leads || (own !== 'new' && incident?.cohortId !== cohort.id)) notFound();
  return (
    <Page actor={actor}>
      <div className="max-w-[48rem]">
        <p className="text-13 wrap-anywhere text-ink-3">
          <Link href={`/cohorts/${cohort.id}`}>
            <bdi>{visibleText(cohort.name)}</bdi>
          </Link>{' '}
          · <Link href={`/cohorts/${cohort.id}/incidents`}>Incidents</Link>
        </p>
        <div className="mt-1 flex items-center gap-3">
          <h1>{headingOf(own)}</h1>
          <span role="status" className="grow">
            {incident?.withdrawn && <span className="tag">Withdrawn</span>}
          </span>
          {incident && !cohort.archived && <Withdrawal id={incident.id} withdrawn={incident.withdrawn} />}
        </div>
        <p className="mt-1 max-w-[68ch] text-ink-2">
          Only this cohort and the site’s operators see it. Everywhere else, including records of completion, it’s “an
          incident set by the instructor”.
        </p>
        {cohort.archived && (
          <p className="note mt-4">This cohort is archived. Restore it before you change its incidents.</p>
        )}
        <OwnForm cohort={cohort.id} incident={incident} />
      </div>
    </Page>
  );
}

/** Withdraws an own incident, or offers it again. */
function Withdrawal({ id, withdrawn }: { id: string; withdrawn: boolean }) {
  const label = withdrawn ? 'Offer again' : 'Withdraw';
  return (
    <AskFirst
      label={label}
      question={withdrawn ? 'Offer this incident again?' : 'Withdraw this incident?'}
      yes={label}
      action={withdrawIncidentByForm}
      fields={{ incident: id, withdrawn: withdrawn ? 'no' : 'yes' }}
    >
      <p>
        {withdrawn
          ? 'It returns to your learners’ list, and they can start new attempts.'
          : 'Nobody can start a new attempt. Learners who have started one keep the report and can finish, and their analyses keep their points. You can offer it again later.'}
      </p>
    </AskFirst>
  );
}
