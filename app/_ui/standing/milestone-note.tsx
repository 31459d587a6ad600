/** Announces that a learner has met the standard, is Fluent, or both. It leaves the filled button to the next step. */
import { Award } from 'lucide-react';
import { countInWords } from '#content/standing/count-in-words.ts';
import type { Milestone } from '#content/standing/milestones.ts';
import { standard } from '#content/standing/standard.ts';
import { Link } from '../controls/link.tsx';

interface MilestoneNoteProps {
  reached: readonly Milestone[];
  /** The token of the learner's record of completion, if they have one. */
  record?: string | null;
  className?: string;
}

export function MilestoneNote({ reached, record = null, className = '' }: MilestoneNoteProps) {
  if (reached.length === 0) return null;
  const fluent = reached.includes('fluent');
  return (
    <section aria-label="Achievement" className={`flex items-center gap-4 rounded-2 bg-ai-soft px-5 py-4 ${className}`}>
      <Award size={36} strokeWidth={1.25} className="flex-none text-ai" aria-hidden="true" />
      <div className="min-w-0">
        <h2>{fluent ? 'You are Fluent' : 'You have met the completion standard'}</h2>
        <p className="mt-0.5 text-ink-2">
          {fluent && 'You have solved every required kata in two ways. '}
          {reached.includes('standard') && (
            <>
              All {countInWords(standard)} requirements {fluent && 'of the completion standard '}are met.{' '}
              <Link href={record === null ? '/standing#record' : `/records/${record}`}>
                {record === null ? 'Get' : 'View'} your record of completion
              </Link>
            </>
          )}
        </p>
      </div>
    </section>
  );
}
