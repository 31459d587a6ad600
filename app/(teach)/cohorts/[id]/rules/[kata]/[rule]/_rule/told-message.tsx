/** A violation's sentence, with the numbers that its events have in the diagram. */
import { visibleText } from '#content/words/visible-text.ts';
import { CauseNumber } from '#ui/execution/story/cause-number.tsx';
import { citedParts } from '#ui/execution/story/citations.ts';
import { withCode } from '#ui/execution/story/cited-sentence.tsx';
import type { Told } from '#ui/execution/story/up-to.ts';

export const ToldMessage = ({ message, told }: { message: string; told: Told }) =>
  citedParts(message, told).map((part, index) =>
    part.kind === 'text' ? (
      <span key={index}>{withCode(part.text)}</span>
    ) : (
      <span key={index} className="whitespace-nowrap">
        {visibleText(part.word)}
        <CauseNumber number={part.number} broken={part.broken} />
      </span>
    ),
  );
