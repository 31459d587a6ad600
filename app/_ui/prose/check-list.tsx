/** The checks that an analysis must pass before it is submitted, one per line with its status. */
import { Check, CircleDashed, Flag } from 'lucide-react';
import { totalWords, type Finding } from '#content/katas/outage-postmortem/findings.ts';
import { Status } from '../signs/status.tsx';

export function CheckList({ findings }: { findings: readonly Finding[] }) {
  return (
    <ul className="lines checks">
      {findings.map((finding, index) => (
        <li key={index} data-check={finding.check} data-state={finding.state}>
          {finding.state === 'held' ? (
            <Status tone="held" glyph={Check} small wordHidden>
              Passed
            </Status>
          ) : finding.state === 'not-found' ? (
            <Status tone="none" glyph={Flag} small wordHidden>
              Flagged
            </Status>
          ) : (
            <Status tone={finding.blocks ? 'caution' : 'none'} glyph={CircleDashed} small wordHidden>
              {finding.blocks ? 'Missing' : 'Not checked'}
            </Status>
          )}
          <span className="grow">
            {finding.message}
            {finding.check === 'words' && finding.least > 0 && <WordsMeter words={finding.words} />}
          </span>
        </li>
      ))}
    </ul>
  );
}

/** The meter extends a hundred words past the maximum. */
const scale = totalWords.most + 100;
const part = (words: number): string => `${Math.min(100, (100 * words) / scale).toFixed(1)}%`;

const WordsMeter = ({ words }: { words: number }) => (
  <span className="meter words-meter" aria-hidden="true">
    <i style={{ width: part(words) }} />
    <b style={{ left: part(totalWords.least) }} />
    <b style={{ left: part(totalWords.most) }} />
  </span>
);
