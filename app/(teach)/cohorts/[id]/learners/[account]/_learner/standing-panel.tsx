/** The five requirements, each of which opens its evidence. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Evidence, RequirementStanding, Standing } from '#content/standing/standing.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { Fold } from '#ui/controls/fold.tsx';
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
    <Panel id="standing" title="Completion standard" note={`${met} of ${requirements.length} met`}>
      {requirements.map((one) => (
        <Requirement key={one.requirement.number} standing={one} titles={titles} />
      ))}
    </Panel>
  );
}

function Requirement({ standing, titles }: { standing: RequirementStanding; titles: IncidentTitles }) {
  const { requirement, state, evidence, missing } = standing;
  const aside = (
    <>
      {requirementWord(standing)} <RequirementGlyph state={state} />
    </>
  );
  return (
    <Fold title={<span className="font-normal">{requirement.title}</span>} aside={aside}>
      <ul className="pl-[1.4rem] text-13">
        {evidence.slice(0, shownMax).map((one) => (
          <li key={keyOf(one)} className="py-0.5 wrap-anywhere">
            <EvidenceLine evidence={one} titles={titles} />
          </li>
        ))}
        {missing && <li className="py-0.5 text-ink-3">Missing: {missing}</li>}
      </ul>
    </Fold>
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
      const title = publicKatas.titleOf(kata);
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
