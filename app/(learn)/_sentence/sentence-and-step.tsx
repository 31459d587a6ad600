/** A kata's sentence, if it has one, then the milestone just reached and the next step. */
import type { Milestone } from '#content/standing/milestones.ts';
import type { Progress } from '#server/work/standing/progress.ts';
import type { OwnSentence } from '#server/work/writing/own-sentence.ts';
import { MilestoneNote } from '#ui/standing/milestone-note.tsx';
import { NextStepNote } from '#ui/standing/next-step-note.tsx';
import { Sentence } from './sentence.tsx';
import { whatNext } from './what-next.ts';

interface SentenceAndStepProps {
  account: string;
  kata: string;
  sentence: OwnSentence | null;
  progress: Progress;
  reached: readonly Milestone[];
}

export function SentenceAndStep({ account, kata, sentence, progress, reached }: SentenceAndStepProps) {
  const { step, leads } = whatNext(progress, kata, sentence);
  return (
    <>
      {sentence && <Sentence account={account} sentence={sentence} primary={leads === 'sentence'} />}
      {/* Below the sentence, so that it appears in view when the last check ends. */}
      <div aria-live="polite">
        <MilestoneNote reached={reached} className="mt-6" />
      </div>
      {step && (
        <NextStepNote
          step={step}
          primary={leads === 'step'}
          className="mt-6 rounded-2 border border-line bg-panel px-4 py-3"
        />
      )}
    </>
  );
}
