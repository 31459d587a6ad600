/** Why a timed analysis without a reviewer cannot be accepted, and the way on. */
import { X } from 'lucide-react';
import { barSentence } from '#content/katas/outage-postmortem/claims.ts';
import type { WritingState } from '#domain/work/writing/state.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';

type Why = Extract<WritingState, { kind: 'missed' }>['why'];

const reasons: Record<Why, string> = {
  claims: `${barSentence} Only the first submission counts. Read the feedback beneath each of your answers, then try an incident that is new to you.`,
  seen: 'You had already seen this incident’s model answers, or submitted an analysis of it. The completion standard needs an incident that is new to you.',
  copy: 'It is nearly the same text as your analysis of another incident.',
};

export const Missed = ({ why }: { why: Why }) => (
  <>
    <Status tone="broken" glyph={X}>
      Not accepted
    </Status>
    <p className="mt-1 text-13 text-ink-2">{reasons[why]}</p>
    <p className="mt-3 flex flex-wrap gap-2">
      <Link className={buttonClass({ look: 'primary' })} href="/katas/outage-postmortem#incidents">
        Choose another incident
      </Link>
      {why === 'claims' && (
        <Link className={buttonClass()} href="/spotting">
          Warm up with the quiz
        </Link>
      )}
    </p>
  </>
);
