/** The overview: the ring, the record and the bonuses. */
import { Circle, CircleCheck } from 'lucide-react';
import { distinctionForWins, type KataScores } from '#content/standing/level-scores.ts';
import type { Distinction, Standing } from '#content/standing/standing.ts';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { StandingRing } from '#ui/standing/ring.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { RecordActions } from './record-actions.tsx';

export function StandingSide({ standing, scores }: { standing: Standing; scores: readonly KataScores[] }) {
  const { met, requirements } = standing;
  const distinctions = [
    ...standing.distinctions.filter(({ id }) => id !== 'fluent'),
    ...scores.map(distinctionForWins),
  ];
  return (
    <div className="grid gap-6">
      <div className="relative -ml-2 w-[236px] max-wide:mx-auto">
        <StandingRing standing={standing} size="large" />
        <p aria-hidden="true" className="absolute inset-0 grid place-content-center text-center">
          <b className="text-36 leading-[1.1] font-medium">{met}</b>
          <span className="text-ink-3">of {requirements.length} met</span>
        </p>
      </div>
      <RecordActions standing={standing} />
      <section aria-labelledby="distinctions">
        <h2 id="distinctions" className="border-b border-line-strong pb-1.5 text-14">
          Bonuses
        </h2>
        <p className="mt-2 text-13 text-ink-2">A kata’s bonus needs a pass in time.</p>
        <ul className="lines">
          {distinctions.map((distinction) => (
            <DistinctionLine key={distinction.id} distinction={distinction} />
          ))}
        </ul>
      </section>
    </div>
  );
}

function DistinctionLine({ distinction: { title, text, state } }: { distinction: Distinction }) {
  const earned = state.kind === 'earned';
  const Glyph = earned ? CircleCheck : Circle;
  return (
    <li>
      <span className={`mt-[3px] ${earned ? 'text-ai' : 'text-ink-3'}`}>
        <Glyph {...smallIcon} />
        <span className="sr-only">{earned ? 'Earned:' : 'Not earned yet:'}</span>
      </span>
      <span className="min-w-0 flex-1">
        <span className={earned ? '' : 'text-ink-2'}>{title}</span>
        <span className="block text-12 text-ink-3">{text}</span>
      </span>
      {state.kind === 'earned' && state.submission && (
        <Link className="num" href={`/submissions/${state.submission.id}`}>
          <Moment ms={state.submission.at.getTime()} />
          <span className="sr-only">, the submission that earned it</span>
        </Link>
      )}
    </li>
  );
}
