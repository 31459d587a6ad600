'use client';
/** The six questions, a claim and a field for each, and the quotation. */
import { useId, useImperativeHandle, useRef, type ReactNode, type Ref } from 'react';
import { citationsInWords } from '#content/katas/outage-postmortem/citations.ts';
import { leastWordsPerAnswer } from '#content/katas/outage-postmortem/findings.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import { wordsPerAnswer, type Analysis } from '#content/katas/outage-postmortem/structure.ts';
import { counted } from '#contract/text/counted.ts';
import { RemarkNote, type Remark } from '../remark-note.tsx';
import { lineOfAnswer } from '../writing-text.tsx';
import { withAnswer } from './analysis-draft.ts';
import { AnswerField } from './answer-field.tsx';
import { ClaimField } from './claim-field.tsx';

export interface AnalysisSheetHandle {
  /** Goes to the last answer edited. */
  focus(): void;
}

interface AnalysisSheetProps {
  analysis: Analysis;
  onChange(next: (before: Analysis) => Analysis): void;
  readOnly: boolean;
  /** The result of the quotation check. */
  quotationState: ReactNode;
  remarks?: readonly Remark[];
  /** What follows an answer, such as the key's reply. `index` counts from 0. */
  below?(index: number): ReactNode;
  ref?: Ref<AnalysisSheetHandle>;
}

export function AnalysisSheet({
  analysis,
  onChange,
  readOnly,
  quotationState,
  remarks = [],
  below,
  ref,
}: AnalysisSheetProps) {
  const id = useId();
  const fields = useRef<(HTMLTextAreaElement | null)[]>([]);
  const last = useRef(0);
  const words = wordsPerAnswer(analysis);
  useImperativeHandle(ref, () => ({ focus: () => fields.current[last.current]?.focus() }));
  return (
    <div className={`sheet ${remarks.length > 0 ? 'sheet-margin' : ''}`}>
      <h2 className="sr-only">Answers</h2>
      {questions.map(({ id: question, question: asked, terms, guidance, words: advised }, index) => (
        <section key={question} className="answer" id={`answer-${index + 1}`}>
          <h3>
            <span className="q-n">{index + 1}</span>
            {asked}
          </h3>
          <div className="min-w-0">
            <p className="text-13 text-ink-2">{terms}</p>
            <ClaimField
              question={questions[index]!}
              claims={analysis.claims ?? []}
              readOnly={readOnly}
              onChange={(claims) => onChange((before) => ({ ...before, claims }))}
            />
            <p className="mb-2 text-13 text-ink-2">{guidance}</p>
            <AnswerField
              ref={(field) => {
                fields.current[index] = field;
              }}
              spellCheck
              aria-label={`${index + 1}. ${asked}`}
              aria-describedby={`${id}-${question}-words`}
              value={citationsInWords(analysis.answers[index]!)}
              onChange={({ target }) => onChange((before) => withAnswer(before, index, target.value))}
              onFocus={() => (last.current = index)}
              readOnly={readOnly}
              placeholder={`Argue for your claim, in at least ${leastWordsPerAnswer} words`}
            />
            {index === 0 && (
              <label className="quotation-field">
                <span className="text-12 text-ink-3">Exact quotation from the report</span>
                <AnswerField
                  value={analysis.quotation}
                  readOnly={readOnly}
                  spellCheck={false}
                  onChange={({ target }) => onChange((before) => ({ ...before, quotation: target.value }))}
                />
              </label>
            )}
            <p className="answer-meta" id={`${id}-${question}-words`}>
              <span>{counted(words[index]!, 'word')}</span>
              <span>
                {advised.from}–{advised.to} is usually enough
              </span>
              {index === 0 && quotationState}
            </p>
            {below?.(index)}
          </div>
          {remarks.length > 0 && (
            <div className="margin">
              {remarks
                .filter(({ line }) => line === lineOfAnswer(index))
                .map((remark, each) => (
                  <RemarkNote key={each} remark={remark} />
                ))}
            </div>
          )}
        </section>
      ))}
    </div>
  );
}
