/** Displays a submitted writing of any kind, with its claims, its quotation, and remarks beside their subjects. */
import type { ReactNode } from 'react';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import { wordsPerAnswer, type Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { QuestionKey } from '#content/prose/claim-verdicts.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { ClaimMade } from './claim-made.tsx';
import { KeyReply } from './key-reply.tsx';
import { ProseText } from './prose-text.tsx';
import { QuotationFlag, QuotationState, ReportLink, type Quoted } from './quotation-state.tsx';
import { RemarkNote, type Remark } from './remark-note.tsx';

/** Matches the type in app/_server/work/review. */
export type WrittenText =
  | { kind: 'analysis'; analysis: Analysis }
  | { kind: 'argument'; argument: string }
  | { kind: 'explanation'; sentence: string };

export interface WritingTextProps {
  text: WrittenText;
  /** Only an analysis has one. */
  quoted?: Quoted;
  /** What the reader may see of an analysis's key. */
  keys?: readonly QuestionKey[] | undefined;
  /** Remarks on an analysis appear beside their answer, and all others below the text. */
  remarks?: readonly Remark[];
  /** The current rubric line: `q1` to `q6` for answers. */
  current?: string | null;
  /** Extra content beside an answer (`q1` to `q6`) or below the whole text (`''`), such as a remark's field. */
  beside?(line: string): ReactNode;
}

export function WritingText(props: WritingTextProps) {
  const { text } = props;
  switch (text.kind) {
    case 'analysis':
      return <AnalysisText {...props} analysis={text.analysis} />;
    case 'argument':
      return <PlainText {...props} markdown={text.argument} />;
    case 'explanation':
      return <PlainText {...props} markdown={null} sentence={text.sentence} />;
  }
}

/** The rubric line's id for an answer. `index` counts from 0. */
export const lineOfAnswer = (index: number): string => `q${index + 1}`;

function AnalysisText({
  analysis,
  quoted,
  keys,
  remarks = [],
  current,
  beside,
}: WritingTextProps & { analysis: Analysis }) {
  const words = wordsPerAnswer(analysis);
  const lines = questions.map((_question, index) => lineOfAnswer(index));
  return (
    <div className={`sheet ${remarks.length > 0 || beside ? 'sheet-margin' : ''}`}>
      <h2 className="sr-only">Answers</h2>
      {questions.map(({ id, question }, index) => {
        const line = lines[index]!;
        const answer = analysis.answers[index]!;
        return (
          <section key={id} className={`answer ${current === line ? 'answer-current' : ''}`} id={`answer-${index + 1}`}>
            <h3>
              <span className="q-n">{index + 1}</span>
              {question}
            </h3>
            <div className="min-w-0">
              <ClaimMade question={questions[index]!} claims={analysis.claims} />
              <div className="prose prose-close">
                {answer.trim() === '' ? <p className="text-ink-3">Not answered.</p> : <ProseText text={answer} />}
                {index === 0 && analysis.quotation.trim() !== '' && (
                  <blockquote className="quotation" dir="auto" translate="no">
                    {visibleText(analysis.quotation)}
                  </blockquote>
                )}
              </div>
              {index === 0 && quoted?.state === 'not-found' && (
                <QuotationFlag quotation={analysis.quotation} report={quoted.report} />
              )}
              <p className="answer-meta">
                {counted(words[index]!, 'word')}
                {index === 0 && quoted && quoted.state !== 'not-found' && (
                  <>
                    <QuotationState state={quoted.state} />
                    {quoted.report !== null && <ReportLink quotation={analysis.quotation} report={quoted.report} />}
                  </>
                )}
              </p>
              {keys && <KeyReply question={questions[index]!} claims={analysis.claims} questionKey={keys[index]!} />}
            </div>
            <div className="margin">
              <Remarks remarks={remarks.filter((remark) => remark.line === line)} />
              {beside?.(line)}
            </div>
          </section>
        );
      })}
      <Remarks remarks={remarks.filter((remark) => !lines.includes(remark.line))} />
      {beside?.('')}
    </div>
  );
}

function PlainText({
  markdown,
  sentence = '',
  remarks = [],
  beside,
}: WritingTextProps & { markdown: string | null; sentence?: string }) {
  return (
    <div className="sheet py-5">
      <div className="prose">
        {markdown === null ? <p dir="auto">{visibleText(sentence)}</p> : <ProseText text={markdown} />}
      </div>
      <Remarks remarks={remarks} />
      {beside?.('')}
    </div>
  );
}

const Remarks = ({ remarks }: { remarks: readonly Remark[] }) =>
  remarks.map((remark, index) => <RemarkNote key={index} remark={remark} />);
