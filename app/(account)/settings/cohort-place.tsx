/**
 * One of the user's cohorts in the settings: its instructors, what they see and since when, and the available actions.
 */
import { useRouter } from 'next/navigation';
import { totalOf } from '#content/course/points.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { withAnd } from '#contract/text/lists.ts';
import { answerSharingByForm, leaveCohortByForm } from '#server/cohorts/cohort/actions.ts';
import type { DescribedMembership } from '#server/cohorts/cohort/agreement.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { Form } from '#ui/controls/form.tsx';
import { Link } from '#ui/controls/link.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { SeenList } from '#ui/sharing/seen-list.tsx';
import {
  neverSeen,
  reachOfSharing,
  seenOfEveryLearner,
  seenOfSharedWork,
  whatStays,
  whatStaysOnEarlierTerms,
} from '#ui/sharing/what-instructors-see.ts';
import { Moment } from '#ui/time/moment.tsx';

export function CohortPlace({ place, onDone }: { place: DescribedMembership; onDone: (message: string) => void }) {
  const router = useRouter();
  const agreeing = useForm(answerSharingByForm, ({ message }) => {
    onDone(message);
    router.refresh();
  });
  const { id, name, instructors, kind, gradesStay } = place;
  return (
    <section aria-label={name} className="mb-5 border-b border-line pb-5 text-13">
      <div className="flex items-start gap-4">
        <div className="min-w-0 grow wrap-anywhere">
          <h3>
            <bdi>{visibleText(name)}</bdi>
          </h3>
          {kind !== 'instructs' && instructors.length > 0 && (
            <p className="text-ink-2">
              Taught by <bdi>{visibleText(withAnd(instructors))}</bdi>.
            </p>
          )}
        </div>
        {kind === 'instructs' && <Link href={`/cohorts/${id}`}>You’re an instructor</Link>}
        {kind !== 'instructs' && kind !== 'left' && (
          <AskFirst
            label="Leave"
            name={`Leave ${name}`}
            question={
              <>
                Leave <bdi>{visibleText(name)}</bdi>?
              </>
            }
            yes="Leave cohort"
            action={leaveCohortByForm}
            fields={{ cohort: id }}
            onDone={onDone}
          >
            <p>You keep your account and all your work. {gradesStay ? whatStays : whatStaysOnEarlierTerms}</p>
            <p>To rejoin, you’ll need the join code or a link from an instructor.</p>
          </AskFirst>
        )}
      </div>
      <div className="mt-2 grid gap-2 text-ink-2">
        <Visibility place={place} />
        <FinalGrade grades={place.finalGrades} />
      </div>
      {(kind === 'keeps' || kind === 'shares') && !gradesStay && (
        <Form form={agreeing} act="Agree" hidden={{ cohort: id, shares: 'yes' }} className="mt-4 gap-2!">
          <p className="font-medium">
            {kind === 'shares' ? 'Let' : 'Share this too, and let'} your grades stay with the cohort?
          </p>
          <p className="text-ink-2">{whatStays}</p>
          {kind === 'keeps' && (
            <p className="text-ink-2">
              While you’re a member, they would see everything listed above. {reachOfSharing.before}{' '}
              {reachOfSharing.outside}
            </p>
          )}
        </Form>
      )}
    </section>
  );
}

function FinalGrade({ grades }: { grades: DescribedMembership['finalGrades'] }) {
  if (grades.length === 0) return null;
  const possible = totalOf(grades.map(({ outOf }) => ({ points: outOf })));
  return (
    <div>
      <b className="text-ink">
        Your final grade is {totalOf(grades)} out of {possible}:
      </b>
      <ul className="list-disc pl-5 wrap-anywhere">
        {grades.map(({ title, points, reason }) => (
          <li key={title}>
            {points} for <bdi>{visibleText(title)}</bdi>
            {reason && (
              <>
                , set by an instructor: “<bdi>{visibleText(reason)}</bdi>”
              </>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** What its instructors see. */
function Visibility({ place }: { place: DescribedMembership }) {
  const theirPage = (
    <p>
      <Link href={`/shared/${place.id}`}>View the page they see</Link>
    </p>
  );
  switch (place.kind) {
    case 'instructs':
      return <p>The other instructors can’t see your work.</p>;
    case 'archived':
      return (
        <p>
          This cohort is archived, so its instructors can’t see your work.{' '}
          {place.gradesStay && 'They keep your final grades.'}
        </p>
      );
    case 'left':
      if (place.archived)
        return <p>You left this cohort, and it’s archived. Its instructors keep your final grades.</p>;
      if (place.gradesStay)
        return (
          <>
            <p>
              You left this cohort. Its instructors still see your grades, and the written work and the code for its
              course that you submitted as a member, before <Moment ms={place.at.getTime()} />.
            </p>
            {theirPage}
          </>
        );
      return (
        <p>
          You left this cohort. Its instructors can still see the analyses, arguments and sentences you submitted before{' '}
          <Moment ms={place.at.getTime()} />.
        </p>
      );
    case 'shares':
    case 'keeps':
      return (
        <>
          {place.gradesStay && <p>{whatStays}</p>}
          <p>
            Since <Moment ms={place.since.getTime()} />, they’ve been able to see:
          </p>
          <SeenList
            items={place.kind === 'shares' ? [...seenOfEveryLearner, ...seenOfSharedWork] : seenOfEveryLearner}
          />
          {place.kind === 'keeps' && (
            <>
              <p>Unless you share it, they can’t see:</p>
              <SeenList items={seenOfSharedWork} />
            </>
          )}
          <p>
            {place.kind === 'shares' && `${reachOfSharing.before} ${reachOfSharing.outside} `}
            {neverSeen}
          </p>
          {!place.gradesStay && <p>{whatStaysOnEarlierTerms}</p>}
          {theirPage}
        </>
      );
  }
}
