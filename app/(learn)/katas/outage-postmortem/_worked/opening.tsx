/** Why the kata exists, beside the worked analysis. */
import { why } from '#content/katas/outage-postmortem/worked-analysis.ts';
import { OpeningFold, OpeningFrame } from '#ui/opening/opening-frame.tsx';
import { Markdown } from '#ui/kata-text/markdown.tsx';
import { WorkedSteps } from './worked-analysis.tsx';

export function Opening({ folded }: { folded: boolean }) {
  const opening = (
    <OpeningFrame example={<WorkedSteps />}>
      <div className="prose">
        <Markdown text={why.join('\n\n')} />
      </div>
    </OpeningFrame>
  );
  return folded ? <OpeningFold>{opening}</OpeningFold> : opening;
}
