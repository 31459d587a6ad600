/** The help that a learner had: opened hints and granted minutes. */
import { findKata } from '#content/catalogue.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { SheetAttempt } from '#server/summaries/learner/sheet.ts';
import { Link } from '#ui/controls/link.tsx';
import { Moment } from '#ui/time/moment.tsx';

interface HelpPanelProps {
  /** Newest first. */
  attempts: readonly SheetAttempt[];
  /** Hint titles by kata, in order. */
  hintTitles: ReadonlyMap<string, readonly string[]>;
}

/** Shows only the newest. Each attempt's timeline has them all. */
const shownMax = 8;

export function HelpPanel({ attempts, hintTitles }: HelpPanelProps) {
  const helps = attempts
    .flatMap(({ id, kata, number, granted, hints }) => {
      const attempt = { attempt: id, kata: findKata(kata)?.title ?? kata, number };
      return [
        ...granted.map(({ minutes, by, at }) => ({
          ...attempt,
          at,
          what: `${minutes} min granted by ${visibleText(by)}`,
        })),
        ...hints.map(({ hint, at }) => ({ ...attempt, at, what: hintName(hintTitles.get(kata), hint) })),
      ];
    })
    .toSorted((one, other) => other.at.getTime() - one.at.getTime());
  return (
    <section aria-labelledby="help">
      <div className="side-head">
        <h2 id="help">Hints and extra time</h2>
        {helps.length > shownMax && (
          <span className="text-12 text-ink-3">
            last {shownMax} of {helps.length}
          </span>
        )}
      </div>
      {helps.length === 0 && <p className="py-2 text-13 text-ink-3">No hints used or extra time granted.</p>}
      <ul className="lines">
        {helps.slice(0, shownMax).map(({ attempt, kata, number, at, what }) => (
          <li key={`${attempt} ${what} ${at.getTime()}`}>
            <span className="min-w-0 grow">
              {what}
              <Link href={`/attempts/${attempt}`} className="block w-fit text-12">
                {kata}, attempt {number}
              </Link>
            </span>
            <span className="text-ink-3">
              <Moment ms={at.getTime()} />
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

const hintName = (titles: readonly string[] | undefined, hint: number): string => {
  const title = titles?.[hint - 1];
  return title === undefined ? `Hint ${hint}` : `Hint ${hint}: ${title}`;
};
