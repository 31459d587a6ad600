/** One kata's levels, or why they are closed. */
import { Lock } from 'lucide-react';
import { countWon, type LevelScore } from '#content/standing/level-scores.ts';
import { whyClosed } from '#server/work/level/policy.ts';
import type { KataLevels } from '#server/work/level/queries.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { BestMoves } from '#ui/standing/best-moves.tsx';
import { RequirementGlyph } from '#ui/standing/requirement-state.tsx';

const waysOn = { 'not-passed': 'Open kata', 'attempt-open': 'Continue attempt', exam: 'Go to the exam' };

/** The easiest level that is open and not yet won. */
export const nextLevel = ({ access, levels }: KataLevels): LevelScore | undefined =>
  access.kind === 'shown' ? levels.find(({ best }) => best === null) : undefined;

/** `suggested`: it has the page's one filled button. */
export function KataSection({ of, suggested }: { of: KataLevels; suggested: boolean }) {
  const { kata, name, access, levels } = of;
  const next = nextLevel(of);
  return (
    <section aria-labelledby={kata} className="mt-6">
      <div className="flex items-baseline gap-3">
        <h3 id={kata} className="scroll-mt-72 text-16">
          {name}
        </h3>
        <span className="grow text-13 text-ink-3">
          {access.kind === 'shown' ? `${countWon(levels)} of ${levels.length} won` : 'Closed'}
        </span>
        {next && (
          <Link
            href={`/break-it/${kata}/${next.number}`}
            className={buttonClass({ look: suggested ? 'primary' : 'plain' })}
          >
            Play level {next.number}
            <span className="sr-only">: {name}</span>
          </Link>
        )}
        {access.kind !== 'shown' && (
          <Link href={wayOn(of)} className={buttonClass()}>
            {waysOn[access.kind]}
            <span className="sr-only">: {name}</span>
          </Link>
        )}
      </div>
      {access.kind !== 'shown' && (
        <p className="mt-2 flex gap-2 text-ink-2">
          <Lock {...smallIcon} className="mt-[3px] shrink-0" />
          {whyClosed(kata, access)}
        </p>
      )}
      {levels.length > 0 && <LevelTable {...of} />}
    </section>
  );
}

/** Leads to the exam, clock or missing pass that closes the levels. A clock may be another kata's of the family. */
function wayOn({ kata, access }: KataLevels): string {
  if (access.kind === 'exam') return '/exam';
  return `/katas/${access.kind === 'attempt-open' ? access.attempt.kata : kata}`;
}

function LevelTable({ kata, access, levels }: KataLevels) {
  return (
    <table className="ledger mt-2" aria-labelledby={kata}>
      <LedgerHead columns={[['Level', 'w-12'], 'Goal', ['Par', 'num w-10'], ['Your best', 'num w-16 wide:w-24']]} />
      <tbody>
        {levels.map(({ number, title, par, best }) => (
          <tr key={number}>
            <td>
              <span className="flex items-center gap-2">
                <RequirementGlyph state={best === null ? 'open' : 'met'} />
                {number}
              </span>
            </td>
            <th scope="row" className="text-14">
              {access.kind === 'shown' ? (
                <Link href={`/break-it/${kata}/${number}`} className="block py-1.5 max-wide:py-3">
                  {title}
                </Link>
              ) : (
                <span className="block py-1.5 text-ink-2">{title}</span>
              )}
            </th>
            <td className="num">{par}</td>
            <td className="num">
              <BestMoves best={best} par={par} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
