'use client';
/** A short analysis of a real outage, one question at a time. Without scripts, and on paper, it shows all six. */
import { questions, type Question } from '#content/katas/outage-postmortem/questions.ts';
import { workedAnswers, workedReport, workedStory } from '#content/katas/outage-postmortem/worked-analysis.ts';
import { StepBar, useSteps } from '#ui/opening/step-bar.tsx';
import { ClaimMade } from '#ui/prose/claim-made.tsx';
import { ConceptList } from '#ui/prose/concept-list.tsx';
import { QuestionTerms } from './question-terms.tsx';
import './worked.css';

export function WorkedSteps() {
  const stepping = useSteps(questions.length);
  return (
    <div>
      <div className="p-4">
        <Story />
      </div>
      <StepBar stepping={stepping} next="Next question" sentences={questions.map(({ question }) => question)} />
      <div className="worked-steps px-4 pb-3">
        {questions.map((question, index) => (
          <div key={question.id} data-current={index === stepping.index}>
            <Answer question={question} />
          </div>
        ))}
      </div>
    </div>
  );
}

/** All of it at once, to read beside one's own answers. */
export const WorkedAnalysis = () => (
  <>
    <Story />
    {questions.map((question) => (
      <Answer key={question.id} question={question} />
    ))}
  </>
);

const Story = () => (
  <>
    <h2 className="text-16">A worked analysis: {workedReport.publisher}’s repeated charges</h2>
    <p className="text-13 text-ink-3">
      In our words, from{' '}
      <a href={workedReport.url} target="_blank" rel="noopener noreferrer">
        {workedReport.title}
      </a>
      . Your answers will be longer.
    </p>
    <p className="mt-2">{workedStory}</p>
  </>
);

function Answer({ question }: { question: Question }) {
  const { claims, answer, quotation, concepts } = workedAnswers[question.id];
  return (
    <>
      <h3 className="worked-question">
        {questions.indexOf(question) + 1}. {question.question}
      </h3>
      <QuestionTerms question={question} />
      <ClaimMade question={question} claims={claims} />
      <div className="prose prose-close mb-2 max-w-none">
        <p>
          <b>Our answer.</b> {answer}
        </p>
        {quotation && (
          <blockquote className="quotation" translate="no">
            “{quotation}”
          </blockquote>
        )}
      </div>
      <ConceptList ids={concepts} />
    </>
  );
}
