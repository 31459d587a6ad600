/** A learner's attempts at other cohorts' own katas, of which this cohort sees only that they exist. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { DatedLine, FoldedLines } from './dated-lines.tsx';

/** `starts` are newest first. */
export function ElsewherePanel({ starts }: { starts: readonly Date[] }) {
  if (starts.length === 0) return null;
  return (
    <Panel id="elsewhere" title="Attempts in other courses" note="private to those courses">
      <FoldedLines shownMax={3}>
        {starts.map((at, index) => (
          <DatedLine key={index} at={at}>
            Another course’s kata
          </DatedLine>
        ))}
      </FoldedLines>
    </Panel>
  );
}
