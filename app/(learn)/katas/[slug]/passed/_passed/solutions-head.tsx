/** Heads the solutions for an instructor who has no pass to set beside them. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { Link } from '#ui/controls/link.tsx';

export function SolutionsHead({ kata }: { kata: Kata }) {
  return (
    <header>
      <h1>{kata.title}</h1>
      <p className="mt-1 text-ink-2">
        You see the solutions because you’re an instructor. Learners see them after a pass.{' '}
        <Link href={`/katas/${kata.slug}`}>Open the kata</Link>
      </p>
    </header>
  );
}
