/** A kata's idea in one sentence. The learner writes it, checks it or reads its review, and revises it, all in place. */
import { standaloneName } from '#contract/attempt/draft.ts';
import type { OwnSentence } from '#server/work/writing/own-sentence.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { proseDraft } from '#ui/draft/prose-language.ts';
import { ModelAnswer, RubricMarks } from '#ui/prose/review/rubric-marks.tsx';
import { SentenceCheck } from './sentence-check.tsx';
import { SentenceForm } from './sentence-form.tsx';
import { SentenceFrame } from './sentence-frame.tsx';
import { sentenceIn, Version } from './version.tsx';

interface SentenceProps {
  account: string;
  sentence: OwnSentence;
  /** Whether its button is the page's filled one. */
  primary: boolean;
}

export function Sentence(props: SentenceProps) {
  const { task, writings, now } = props.sentence;
  const [latest, ...earlier] = writings;
  return (
    <SentenceFrame stage={now.kind}>
      <div>
        <h3 className="text-16">{task.question}</h3>
        {now.kind === 'write' && <p className="mt-1 text-13 text-ink-2">Write for {task.reader}</p>}
        {latest && <Version writing={latest} className="mt-3" />}
        {latest?.rubric && now.kind !== 'settled' && <ModelAnswer rubric={latest.rubric} />}
      </div>
      <div>
        <Stage {...props} />
        {earlier.length > 0 && (
          <Fold title="Earlier versions">
            {earlier.map((writing) => (
              <Version key={writing.id} writing={writing} className="mb-4" />
            ))}
          </Fold>
        )}
      </div>
    </SentenceFrame>
  );
}

function Stage({ account, sentence: { kata, writings, now }, primary }: SentenceProps) {
  const [latest] = writings;
  switch (now.kind) {
    case 'hidden':
      return <p className="note">{now.message}</p>;
    case 'write':
      return (
        <div>
          <SentenceForm
            key={standaloneName(now.text)}
            account={account}
            kata={kata}
            text={now.text}
            draft={proseDraft(now.draft)}
            before={latest ? sentenceIn(latest) : ''}
            primary={primary}
          />
          {latest?.rubric && (
            <RubricMarks rubric={latest.rubric} marks={latest.reviews.at(-1)?.marks ?? {}} linesOnly />
          )}
        </div>
      );
    case 'check':
      return (
        <SentenceCheck
          key={now.writing.id}
          account={account}
          writing={now.writing}
          rubric={now.rubric}
          draft={proseDraft(now.draft)}
          primary={primary}
        />
      );
    case 'settled':
      return (
        latest?.rubric && (
          <Fold title="Compare with the model answer">
            <RubricMarks rubric={latest.rubric} marks={latest.reviews.at(-1)?.marks ?? {}} />
          </Fold>
        )
      );
  }
}
