/** What the key says to one answer: whether its claim holds, the model answer and the report's line. */
import { Check, Circle, Scale, X } from 'lucide-react';
import { conceptOf } from '#content/concepts/concepts.ts';
import { judgeClaim, type ClaimResult, type Claims } from '#content/katas/outage-postmortem/claims.ts';
import type { Question } from '#content/katas/outage-postmortem/questions.ts';
import type { QuestionKey } from '#content/prose/claim-verdicts.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { Status, type Sign } from '#ui/signs/status.tsx';
import { ProseText } from './prose-text.tsx';
import './claims.css';

const signs: Record<ClaimResult['verdict'], Sign> = {
  right: { tone: 'held', glyph: Check, word: 'The claim is right' },
  defensible: { tone: 'held', glyph: Scale, word: 'The claim is defensible' },
  wrong: { tone: 'broken', glyph: X, word: 'The claim is wrong' },
  missing: { tone: 'none', glyph: Circle, word: 'The claim is missing' },
};

interface KeyReplyProps {
  question: Question;
  /** Undefined for a text from a version without claims. */
  claims: Claims | undefined;
  questionKey: QuestionKey;
}

export function KeyReply({ question, claims, questionKey }: KeyReplyProps) {
  const { answer, quote } = questionKey;
  const result = claims && judgeClaim(question, claims, questionKey);
  if (!claims && !answer) return null;
  return (
    <div className="key-reply" data-verdict={result?.verdict}>
      {result && <Result {...result} />}
      {result === null && <p className="text-ink-2">The site doesn’t check this claim.</p>}
      {answer && (
        <div>
          <h4 className="text-12 font-normal text-ink-3">Model answer</h4>
          <div className="rubric-line mb-0">
            <ProseText text={answer} />
          </div>
        </div>
      )}
      {quote && (
        <div>
          <h4 className="text-12 font-normal text-ink-3">From the report</h4>
          <blockquote className="rubric-line mb-0 italic" translate="no">
            “{quote}”
          </blockquote>
        </div>
      )}
    </div>
  );
}

function Result({ verdict, chosen, bestFit, whyRight }: ClaimResult) {
  const { tone, glyph, word } = signs[verdict];
  const isPair = chosen.length > 1;
  const wrong = chosen.filter((one) => one.verdict === 'wrong');
  return (
    <div aria-live="polite" className="grid gap-0.5">
      <Status tone={tone} glyph={glyph} small>
        {word}
      </Status>
      {chosen.map(
        ({ choice, verdict: own, why }) =>
          (why !== '' || (isPair && own === 'wrong')) && (
            <p key={choice.id}>
              {isPair && `“${choice.name}” is ${own}. `}
              <bdi>{visibleText(why)}</bdi>
            </p>
          ),
      )}
      {verdict !== 'right' && (
        <p>
          <span className="text-ink-2">
            {bestFit}
            {verdict === 'defensible' && ' A sound argument for this claim is worth as much.'}
          </span>{' '}
          <bdi>{visibleText(whyRight)}</bdi>
        </p>
      )}
      {wrong.length > 0 && (
        <p className="flex flex-wrap gap-x-4 gap-y-1">
          {wrong.map(({ choice }) => (
            <a key={choice.id} href={`/concepts/${choice.concept}`} target="_blank">
              Read about “{conceptOf(choice.concept).name}”
            </a>
          ))}
        </p>
      )}
    </div>
  );
}
