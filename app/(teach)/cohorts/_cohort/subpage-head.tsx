/** The heading of one of a cohort's pages, under a link back to the cohort. */
import { visibleText } from '#content/words/visible-text.ts';
import { Link } from '#ui/controls/link.tsx';

export function SubpageHead({ cohort, title }: { cohort: { id: string; name: string }; title: string }) {
  return (
    <>
      <p className="text-13 wrap-anywhere">
        <Link href={`/cohorts/${cohort.id}`}>
          <bdi>{visibleText(cohort.name)}</bdi>
        </Link>
      </p>
      <h1 className="mt-1">{title}</h1>
    </>
  );
}
