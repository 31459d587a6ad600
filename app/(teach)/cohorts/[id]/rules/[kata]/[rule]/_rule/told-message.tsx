/** A violation's sentence, with the numbers that its events have in the diagram. */
import { visibleText } from '../../../../../../../../content/words/visible-text.ts';
import { CauseNumber } from '../../../../../../../_ui/verdict/cause-number.tsx';
import { citedParts } from '../../../../../../../_ui/verdict/citations.ts';
import { withCode } from '../../../../../../../_ui/verdict/cited-sentence.tsx';
import type { Told } from '../../../../../../../_ui/verdict/up-to.ts';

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
