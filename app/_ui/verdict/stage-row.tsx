/** A kata's stages as a row of steps, each with what became of it. */
import type { StageResult } from '#contract/verdict/verdict.ts';
import { WithCode } from '../text/with-code.tsx';

const words: Record<StageResult['outcome'], string> = {
  held: 'held',
  broken: 'broken',
  started: 'started',
  'not-reached': 'not reached',
  'not-started': 'not started',
};

export function StageRow({ stages }: { stages: readonly StageResult[] | undefined }) {
  // A single stage would only repeat the heading.
  if (!stages || stages.length < 2) return null;
  return (
    <ol className="stage-row" aria-label="Stages">
      {stages.map(({ id, title, outcome }) => (
        <li key={id} data-stage={outcome}>
          <span>
            <WithCode>{title}</WithCode>
          </span>{' '}
          <span>{words[outcome]}</span>
        </li>
      ))}
    </ol>
  );
}
