/** A page of the log: when, who, what, and about whom. */
import { visibleText } from '#content/words/visible-text.ts';
import type { ChangePage } from '#server/cohorts/change/queries.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { changeWords } from './change-words.ts';

interface ChangeListProps extends ChangePage {
  /** The log's URL, for the link to the next page. */
  path: string;
  /** Whether each line names its cohort. False on a cohort's own page. */
  withCohort: boolean;
}

export function ChangeList({ changes, next, kataTitles, path, withCohort }: ChangeListProps) {
  if (changes.length === 0) return <p className="mt-6 text-ink-2">No changes yet.</p>;
  return (
    <>
      <table className="ledger mt-5">
        <LedgerHead columns={['Who', 'What', ['Affects', 'max-wide:hidden'], ['When', 'num']]} />
        <tbody>
          {changes.map(({ id, at, by, about, cohort, ...change }) => (
            <tr key={id}>
              <th scope="row" className="w-48 py-2 align-top wrap-anywhere max-wide:w-22">
                {by === null ? 'Command line' : <bdi>{visibleText(by)}</bdi>}
              </th>
              <td className="py-2 align-top wrap-anywhere">
                {visibleText(
                  changeWords(change, 'kata' in change.detail ? kataTitles.get(change.detail.kata) : undefined),
                )}
                {withCohort && cohort && (
                  <span className="block text-12 text-ink-2">
                    <Link href={`/cohorts/${cohort.id}`}>
                      <bdi>{visibleText(cohort.name)}</bdi>
                    </Link>
                  </span>
                )}
                <span className="text-12 text-ink-2 wide:hidden">
                  <About about={about} />
                </span>
              </td>
              <td className="py-2 align-top wrap-anywhere max-wide:hidden">
                <About about={about} />
              </td>
              <td className="num py-2 align-top">
                <Moment ms={at.getTime()} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {next !== null && (
        <p className="mt-4">
          <Link href={`${path}?after=${next}`}>Older changes</Link>
        </p>
      )}
    </>
  );
}

const About = ({ about }: Pick<ChangePage['changes'][number], 'about'>) =>
  about && (
    <>
      <bdi className="block">{visibleText(about.name)}</bdi>
      {about.email !== null && <bdi className="block text-12 text-ink-3">{visibleText(about.email)}</bdi>}
    </>
  );
