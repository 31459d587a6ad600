/** The claims that a class most often got wrong, each with the key's reason. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { WrongClaim } from '#server/summaries/results/select-results.ts';
import { Link } from '#ui/controls/link.tsx';
import { incidentName } from '#ui/prose/incident-name.ts';

export function WrongClaims({ claims, titles }: { claims: readonly WrongClaim[]; titles: IncidentTitles }) {
  if (claims.length === 0) return <p className="py-3 text-13 text-ink-3">The keys have found no wrong claim so far.</p>;
  return (
    <ol className="lines">
      {claims.map(({ incident, question, choice, why, learners, of }) => (
        <li key={`${incident} ${choice.id}`} className="py-2!">
          <div className="min-w-0 grow wrap-anywhere">
            <Link href={`/concepts/${choice.concept}`} className="font-medium">
              {choice.name}
            </Link>
            <p className="text-12 text-ink-3">
              Question {question} on <bdi>{incidentName(incident, titles)}</bdi>
            </p>
            {why && (
              <p className="text-ink-2" dir="auto">
                {visibleText(why)}
              </p>
            )}
          </div>
          <span className="num flex-none">
            {learners} <span className="unit">of {of}</span>
          </span>
        </li>
      ))}
    </ol>
  );
}
