/** Every concept beside the kata to start with, in that kata's track, and the way to the quiz. */
import { SpottingLink } from '#app/(learn)/spotting/_drill/spotting-link.tsx';
import { glossary } from '#content/concepts/glossary.ts';
import { groupByTrack, type Track } from '#content/kata-definition/tracks.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';

export function ConceptsSection({ account }: { account: string }) {
  return (
    <section aria-labelledby="concepts">
      <h2 id="concepts" className="text-20">
        Concepts
      </h2>
      <p className="mt-1 text-ink-2">
        Each has a short page, and katas that show it at work. Fifteen of them explain most outages.{' '}
        <SpottingLink account={account}>Take the quiz</SpottingLink> to find those in short stories.
      </p>
      {groupByTrack(publicKatas.all).map((track) => (
        <TrackConcepts key={track.id} {...track} />
      ))}
    </section>
  );
}

function TrackConcepts({ id, title, katas }: Track) {
  const rows = katas.flatMap((kata) =>
    glossary.filter(({ startWith }) => startWith === kata.slug).map((entry) => ({ entry, kata })),
  );
  return (
    <>
      <h3 id={`track-${id}`} className="mt-6 text-16">
        {title}
      </h3>
      <table className="ledger table-fixed" aria-labelledby={`track-${id}`}>
        <LedgerHead columns={['Concept', 'Kata to start with']} />
        <tbody>
          {rows.map(({ entry, kata }) => (
            <tr key={entry.id}>
              <th scope="row" className="text-14">
                <Link href={`/concepts/${entry.id}`} className="block py-1.5 max-wide:py-3">
                  {entry.name}
                </Link>
              </th>
              <td>
                <Link href={`/katas/${kata.slug}`} className="block py-1.5 max-wide:py-3">
                  {kata.title}
                </Link>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
