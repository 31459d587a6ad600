/** The text beside the diagram: the latest event, the question to the class, or what broke the rule. */
import { visibleText } from '#content/words/visible-text.ts';
import { CauseNumber } from '#ui/execution/story/cause-number.tsx';
import { citedParts } from '#ui/execution/story/citations.ts';
import { withCode } from '#ui/execution/story/cited-sentence.tsx';
import { describeEvent, outcomeOf } from '#ui/execution/story/describe.ts';
import { momentOf } from '#ui/execution/story/names.ts';
import type { Told } from '#ui/execution/story/trim.ts';
import type { Frame } from './frames.ts';

export function StageWords({ frame, told, message }: { frame: Frame; told: Told; message: string }) {
  switch (frame.kind) {
    case 'event': {
      const event = frame.shown - 1;
      return (
        <>
          <p className="stage-prose">{visibleText(describeEvent(told.trace, event))}.</p>
          <p className="stage-aside">{visibleText(outcomeOf(told.trace, event))}</p>
          <p className="stage-aside text-ink-3">{momentOf(told.trace, event)}</p>
        </>
      );
    }
    case 'question':
      return <p className="stage-prose">Where does this break the rule? What should have happened instead?</p>;
    case 'answer':
      return (
        <p className="stage-prose">
          <ToldMessage message={message} told={told} />
        </p>
      );
  }
}

/** A violation's sentence, with the numbers that its events have in the diagram. */
const ToldMessage = ({ message, told }: { message: string; told: Told }) =>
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
