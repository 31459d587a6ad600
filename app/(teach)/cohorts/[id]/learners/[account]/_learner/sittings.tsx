/** A learner's sittings of this cohort's exams. */
import { visibleText } from '#content/words/visible-text.ts';
import type { LearnerSheet } from '#server/summaries/learner/sheet.ts';
import { Link } from '#ui/controls/link.tsx';
import { modeName } from '#ui/history/mode-name.ts';
import { Moment } from '#ui/time/moment.tsx';

export function Sittings({ sittings, own }: Pick<LearnerSheet, 'sittings'> & { own: boolean }) {
  if (sittings.length === 0) return null;
  return (
    <section aria-labelledby="sittings">
      <h2 id="sittings" className="side-head">
        Exams
      </h2>
      <p className="max-w-[68ch] py-2 text-13 text-ink-2">
        An exam’s drafts, verdicts and grade stay with the cohort, even if {own ? 'you' : 'they'} leave or share nothing
        else.
      </p>
      <ul className="lines">
        {sittings.map((sitting) => (
          <li key={sitting.id}>
            <span className="min-w-0 grow wrap-anywhere">
              <Link href={`/attempts/${sitting.id}`}>
                {modeName(sitting.mode, sitting.examKind)}: <bdi>{visibleText(sitting.sittingOf!)}</bdi>
              </Link>
            </span>
            <span className="flex-none text-12 text-ink-3">
              <Moment ms={sitting.startedAt.getTime()} />
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
