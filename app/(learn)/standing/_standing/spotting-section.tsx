/** The learner's spotting accuracy per concept, shown beside the standard. */
import type { ConceptAccuracy } from '#content/concepts/spotting-results.ts';
import { Link } from '#ui/controls/link.tsx';
import { AccuracyTable } from '#ui/spotting/accuracy-table.tsx';

export function SpottingSection({ accuracy }: { accuracy: readonly ConceptAccuracy[] }) {
  const begun = accuracy.some(({ asked }) => asked > 0);
  return (
    <section aria-labelledby="spotting" className="border-t border-line-strong pt-4">
      <div className="flex items-baseline justify-between gap-4">
        <h2 id="spotting" className="text-14">
          Spotting
        </h2>
        <Link href="/spotting" className="text-13 print:hidden">
          {begun ? 'Continue drill' : 'Start drill'}
        </Link>
      </div>
      {begun ? (
        <AccuracyTable accuracy={accuracy} linked />
      ) : (
        <p className="mt-1 text-13 text-ink-2">
          Read a short outage story and name the concept behind it. The drill doesn’t count towards any requirement.
        </p>
      )}
    </section>
  );
}
