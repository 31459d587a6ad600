import type { Metadata } from 'next';
import type { GlossaryEntry } from '#content/concepts/concept.ts';
import { concepts } from '#content/concepts/concepts.ts';
import { furtherEntries } from '#content/concepts/glossary.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { SpottingLink } from '../spotting/_drill/spotting-link.tsx';

export const metadata: Metadata = { title: 'Concepts' };

export default async function ConceptsPage() {
  const actor = await requireActor();
  return (
    <main id="main" tabIndex={-1} className="page max-w-[980px] outline-none">
      <div className="flex items-end justify-between gap-6 max-wide:flex-col max-wide:items-start max-wide:gap-3">
        <div>
          <h1>Concepts</h1>
          <p className="mt-1 text-ink-2">Fifteen ideas that explain most outages, and how to tell them apart.</p>
        </div>
        <SpottingLink account={actor.id} className={buttonClass({ look: 'primary' })}>
          Take the quiz
        </SpottingLink>
      </div>
      <ol className="mt-6 border-t border-line-strong">
        {concepts.map((concept, index) => (
          <EntryRow key={concept.id} entry={concept} number={index + 1} />
        ))}
      </ol>
      <section aria-labelledby="further" className="mt-12">
        <h2 id="further" className="text-20">
          Further concepts
        </h2>
        <p className="mt-1 text-ink-2">Katas teach these too, but the quiz leaves them out.</p>
        <ul className="mt-4 border-t border-line-strong">
          {furtherEntries.map((entry) => (
            <EntryRow key={entry.id} entry={entry} />
          ))}
        </ul>
      </section>
    </main>
  );
}

/** A further entry has no number, and stands under its section's heading. */
function EntryRow({ entry: { id, name, definition }, number }: { entry: GlossaryEntry; number?: number }) {
  const Heading = number === undefined ? 'h3' : 'h2';
  return (
    <li className="grid grid-cols-[2.25rem_15rem_minmax(0,1fr)] gap-x-4 border-b border-line py-4 max-wide:grid-cols-[2rem_minmax(0,1fr)] max-wide:gap-x-2">
      <span className="font-serif text-20 leading-6 text-ink-3" aria-hidden="true">
        {number}
      </span>
      <Heading className="text-16 leading-6">
        <Link href={`/concepts/${id}`}>{name}</Link>
      </Heading>
      <p className="prose prose-close max-wide:col-start-2 max-wide:mt-1">{definition}</p>
    </li>
  );
}
