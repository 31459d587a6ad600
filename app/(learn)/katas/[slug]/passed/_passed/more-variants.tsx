/** The variants in the kata's family that the learner has yet to pass. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { isVariant, kataFamily } from '#content/kata-definition/variants.ts';
import { passesOf } from '#server/solution/policy.ts';
import type { Progress } from '#server/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';

export function MoreVariants({ kata, progress: { katas, read } }: { kata: Kata; progress: Progress }) {
  const left = kataFamily(kata, katas).filter(
    (one) => isVariant(one) && one.status === 'open' && passesOf(one.slug, read.work).length === 0,
  );
  if (left.length === 0) return null;
  return (
    <p className="mt-3 flex flex-wrap gap-x-4 text-13 text-ink-2 max-wide:leading-8">
      Optional: solve the same problem on {isVariant(kata) ? 'another' : 'a real'} service.
      {left.map(({ slug, title }) => (
        <Link key={slug} href={`/katas/${slug}`}>
          {title}
        </Link>
      ))}
    </p>
  );
}
