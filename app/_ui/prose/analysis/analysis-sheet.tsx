'use client';
/** The six questions, a field for each, and the quotation. */
import { useId, useImperativeHandle, useRef, useState, type ReactNode, type Ref } from 'react';
import { leastWordsPerAnswer } from '#content/katas/outage-postmortem/findings.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import { wordsPerAnswer, type Analysis } from '#content/katas/outage-postmortem/structure.ts';
import { counted } from '#contract/text/counted.ts';
import { ProseText } from '../prose-text.tsx';
import { RemarkNote, type Remark } from '../remark-note.tsx';
import { lineOfAnswer } from '../writing-text.tsx';
import { withAnswer } from './analysis-draft.ts';
import { AnswerField, type AnswerFieldHandle } from './answer-field.tsx';
import { PaintedText } from './painted-text.tsx';
import '../writing.css';

export interface AnalysisSheetHandle {
  /** Cites a concept in the last answer edited. Returns that question's number, from 1. */
  cite(number: number): number;
  focus(): void;
}

interface AnalysisSheetProps {
  analysis: Analysis;
  onChange(next: (before: Analysis) => Analysis): void;
  readOnly: boolean;
  /** The result of the quotation check. */
  quotationState: ReactNode;
  remarks?: readonly Remark[];
  ref?: Ref<AnalysisSheetHandle>;
}

export function AnalysisSheet({ analysis, onChange, readOnly, quotationState, remarks = [], ref }: AnalysisSheetProps) {
  const id = useId();
  const fields = useRef<(AnswerFieldHandle | null)[]>([]);
  const last = useRef(0);
  const words = wordsPerAnswer(analysis);
  // Guidance starts open for empty answers, and never toggles while the learner types.
  const [begunEmpty] = useState(() => analysis.answers.map((answer) => answer === ''));
  useImperativeHandle(ref, () => ({
    cite: (number) => {
      fields.current[last.current]?.cite(number);
      return last.current + 1;
    },
    focus: () => fields.current[last.current]?.focus(),
  }));
  return (
    <div className={`sheet ${remarks.length > 0 ? 'sheet-margin' : ''}`}>
      <h2 className="sr-only">Answers</h2>
      {questions.map(({ id: question, question: asked, guidance, words: advised }, index) => (
        <section key={question} className="answer" id={`answer-${index + 1}`}>
          <h3 id={`${id}-${question}`}>
            <span className="q-n">{index + 1}</span>
            {asked}
          </h3>
          <div className="min-w-0">
            <details className="guidance" open={begunEmpty[index]}>
              <summary>What makes a good answer</summary>
              <ProseText text={`${guidance} ${advised.from}–${advised.to} words is usually enough.`} />
            </details>
            <AnswerField
              ref={(handle) => {
                fields.current[index] = handle;
              }}
              labelledBy={`${id}-${question}`}
              describedBy={`${id}-${question}-words`}
              value={analysis.answers[index]!}
              onChange={(text) => onChange((before) => withAnswer(before, index, text))}
              onFocus={() => (last.current = index)}
              readOnly={readOnly}
              placeholder={`At least ${leastWordsPerAnswer} words. To cite a concept, name it or type @.`}
            />
            {index === 0 && (
              <label className="quotation-field">
                <span className="text-12 text-ink-3">Exact quotation from the report</span>
                <span className="answer-field">
                  <PaintedText shown={analysis.quotation} markAt={null} />
                  <textarea
                    rows={1}
                    value={analysis.quotation}
                    readOnly={readOnly}
                    spellCheck={false}
                    onChange={({ target }) => onChange((before) => ({ ...before, quotation: target.value }))}
                  />
                </span>
              </label>
            )}
          </div>
          <p className="answer-meta" id={`${id}-${question}-words`}>
            <span>{counted(words[index]!, 'word')}</span>
            {index === 0 && quotationState}
          </p>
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
