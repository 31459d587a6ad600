/** The concepts by name, and the way to their quiz. */
import { SpottingLink } from '#app/(learn)/spotting/_drill/spotting-link.tsx';
import { concepts } from '#content/concepts/concepts.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';

export function ConceptsSection({ account }: { account: string }) {
  return (
    <section aria-labelledby="concepts">
      <h2 id="concepts" className="text-20">
        Concepts
      </h2>
      <p className="mt-1 text-ink-2">
        Fifteen ideas explain most outages. Read about them, then find them in the quiz’s short stories.
      </p>
      <ul className="mt-3 mb-4 border-t border-line-strong">
        {concepts.map(({ id, name }) => (
          <li key={id} className="border-b border-line">
            <Link href={`/concepts/${id}`} className="block py-1.5 max-wide:py-3">
              {name}
            </Link>
          </li>
        ))}
      </ul>
      <SpottingLink account={account} className={buttonClass()}>
        Take the quiz
      </SpottingLink>
    </section>
  );
}
