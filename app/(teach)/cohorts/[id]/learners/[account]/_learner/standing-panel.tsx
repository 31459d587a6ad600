/** The five requirements, each of which opens its evidence. The course matters more here, so they are folded away. */
import { kataTitle } from '#content/catalogue.ts';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Evidence, RequirementStanding, Standing } from '#content/standing/standing.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { Link } from '#ui/controls/link.tsx';
import { incidentName } from '#ui/prose/incident-name.ts';
import { reasonWords } from '#ui/standing/counting-words.ts';
import { RequirementGlyph, requirementWord } from '#ui/standing/requirement-state.tsx';
import { Moment } from '#ui/time/moment.tsx';

/** Evidence that does not count also appears in the list of attempts. */
const shownMax = 6;

export function StandingPanel({ standing, titles }: { standing: Standing; titles: IncidentTitles }) {
  const { met, requirements } = standing;
  return (
    <section aria-labelledby="standing">
      <details className="sheet-details">
        <summary className="border-b border-line-strong">
          <h2 id="standing" className="grow">
            Completion standard
          </h2>
          <span className="num text-13 text-ink-3">
            {met} of {requirements.length} met
          </span>
        </summary>
        <ul>
          {requirements.map((one) => (
            <Requirement key={one.requirement.number} standing={one} titles={titles} />
          ))}
        </ul>
      </details>
    </section>
  );
}

function Requirement({ standing, titles }: { standing: RequirementStanding; titles: IncidentTitles }) {
  const { requirement, state, evidence, missing } = standing;
  return (
    <li className="border-t border-line text-13 first:border-0">
      <details className="sheet-details">
        <summary>
          <RequirementGlyph state={state} />
          <span className="min-w-0 grow">{requirement.title}</span>
          <span className={`whitespace-nowrap ${state === 'met' ? 'text-ai' : 'text-ink-3'}`}>
            {requirementWord(standing)}
          </span>
        </summary>
        <ul className="pb-2 pl-[1.4rem]">
          {evidence.slice(0, shownMax).map((one) => (
            <li key={keyOf(one)} className="py-0.5 wrap-anywhere">
              <EvidenceLine evidence={one} titles={titles} />
            </li>
          ))}
          {missing && <li className="py-0.5 text-ink-3">Missing: {missing}</li>}
        </ul>
      </details>
    </li>
  );
}

const keyOf = (evidence: Evidence): string =>
  evidence.kind === 'explanation' ? evidence.kata : `${evidence.attempt.id} ${evidence.kind}`;

function EvidenceLine({ evidence, titles }: { evidence: Evidence; titles: IncidentTitles }) {
  const reason = reasonWords(evidence);
  const aside = reason ? `, ${reason}` : evidence.counting.kind === 'waits' ? ', awaiting review' : '';
  switch (evidence.kind) {
    case 'attempt': {
      const { attempt, submission } = evidence;
      return (
        <>
          <Link href={`/submissions/${submission.id}`}>Attempt {attempt.number}</Link>
          <span className="text-ink-2">
            {attempt.mode !== 'practice' && `, ${clockText(submission.usedMs)}`}
            {attempt.mode === 'from-memory' && ', from memory'}
            {submission.part !== null && `, ${partOnly(submission.part)}`}, <Moment ms={submission.at.getTime()} />
            {aside}
          </span>
        </>
      );
    }
    case 'analysis':
      return (
        <>
          <Link href={`/writings/${evidence.writing.id}`}>{incidentName(evidence.incident, titles)}</Link>
          <span className="text-ink-2">
            , {clockText(evidence.usedMs)}
            {aside}
          </span>
        </>
      );
    case 'explanation': {
      const { kata, writing } = evidence;
      const title = kataTitle(kata);
      if (writing === null) return <span className="text-ink-3">{title}, not written yet</span>;
      return (
        <>
          <Link href={`/writings/${writing.id}`}>{title}</Link>
          <span className="text-ink-2">
            {aside}
            {writing.sentence && `: “${visibleText(writing.sentence)}”`}
          </span>
        </>
      );
    }
  }
}
