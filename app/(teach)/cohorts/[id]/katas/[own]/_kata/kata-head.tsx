/** An own kata's title, state and version, and where it leads. */
import { KataState } from '#app/(teach)/cohorts/_katas/kata-state.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { ownKataAddress } from '#contract/folder/upload.ts';
import type { ManagedKata } from '#server/cohorts/kata/select-managed.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Moment } from '#ui/time/moment.tsx';

export function KataHead({ kata, editable }: { kata: ManagedKata; editable: boolean }) {
  const { slug, cohort, version, versionAt, withdrawn } = kata;
  const course = `/cohorts/${cohort.id}/course`;
  return (
    <>
      <p className="text-13 wrap-anywhere">
        <Link href={`/cohorts/${cohort.id}`}>
          <bdi>{visibleText(cohort.name)}</bdi>
        </Link>
        {' · '}
        <Link href={course}>Course</Link>
      </p>
      <h1 className="mt-1 wrap-anywhere">
        <bdi>{kata.title}</bdi>
      </h1>
      <p className="mt-1 wrap-anywhere text-ink-2">
        <bdi>{kata.summary}</bdi>
      </p>
      <p className="mt-3 flex flex-wrap items-center gap-x-4 gap-y-1 text-13">
        <span role="status">
          <KataState kata={kata} />
        </span>
        {versionAt && (
          <span className="text-ink-2">
            Version {version} · <Moment ms={versionAt.getTime()} />
          </span>
        )}
      </p>
      {version !== null && (
        <p className="mt-4 flex flex-wrap items-center gap-2">
          {editable && !withdrawn && (
            <Link href={`${course}?set=${slug}`} className={buttonClass({ look: 'primary' })}>
              Set it
            </Link>
          )}
          {!withdrawn && (
            <Link href={`/katas/${slug}`} className={buttonClass()}>
              Try it
            </Link>
          )}
          <a href={`${ownKataAddress(cohort.id, slug)}/folder.zip`} download className={buttonClass({ look: 'ghost' })}>
            Download the folder
          </a>
        </p>
      )}
    </>
  );
}
