/** The text beside the diagram: the latest event, the question to the class, or what broke the rule. */
import { visibleText } from '#content/words/visible-text.ts';
import { CitedSentence } from '#ui/execution/story/cited-sentence.tsx';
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
          <CitedSentence message={message} told={told} />
        </p>
      );
  }
}
