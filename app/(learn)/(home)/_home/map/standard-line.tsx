/** The way to the completion standard, above the map: its four katas, and how far the learner is. */
import { countInWords } from '#content/standing/count-in-words.ts';
import { Link } from '#ui/controls/link.tsx';
import type { Home } from '../state/load-home.ts';

export function StandardLine({ home: { katas, standing } }: { home: Home }) {
  const required = katas.filter((kata) => kata.required);
  const { met, requirements } = standing;
  return (
    <p className="text-13 text-ink-2">
      The {countInWords(required)} <b className="tag tag-ai">Required</b> katas lead to the{' '}
      <Link href="/standing">completion standard</Link>
      {/* A count of none would belittle a first pass. */}
      {met > 0 ? `: ${met} of ${requirements.length} requirements met.` : ', and a record that you can show.'}
    </p>
  );
}
