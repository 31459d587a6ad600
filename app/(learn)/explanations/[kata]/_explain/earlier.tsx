/** Earlier submissions and their reviews, newest first. */
import { HowItStands } from '#app/(learn)/writings/[id]/_writing/how-it-stands.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import type { WritingDetail } from '#server/writing/queries.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';

export function Earlier({ writings }: { writings: readonly WritingDetail[] }) {
  if (writings.length === 0) return null;
  return (
    <section className="mt-10" aria-labelledby="earlier">
      <h2 id="earlier" className="mb-2">
        Submitted
      </h2>
      <ol>
        {writings.map((writing) => (
          <li key={writing.id} className="border-t border-line py-4">
            <p className="prose wrap-anywhere" dir="auto">
              {writing.text.kind === 'explanation' && visibleText(writing.text.sentence)}
            </p>
            <div className="mt-3">
              <HowItStands writing={writing} bare />
            </div>
            <p className="mt-2 text-13">
              <Link
                className={writing.may.selfAssess ? buttonClass({ look: 'primary' }) : undefined}
                href={`/writings/${writing.id}`}
              >
                {writing.may.selfAssess ? 'Compare with the key' : writing.rubric ? 'View key' : 'View explanation'}
              </Link>
            </p>
          </li>
        ))}
      </ol>
    </section>
  );
}
