/** The versions that gave an assignment's points, and its regrade from the start to the decision. */
import { TaskProgress } from '#app/(teach)/cohorts/_katas/task-progress.tsx';
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import type { Proposal, Regrading } from '#server/summaries/results/select-regrading.ts';
import type { Results } from '#server/summaries/results/select-results.ts';
import { PointChanges } from '#ui/grade/point-changes.tsx';
import { AuthorText } from '#ui/text/with-code.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { RegradeControls, type Choices } from './regrade-controls.tsx';

export function Regrade({ cohort, assignment, regrading }: Results) {
  if (regrading === null) return null;
  const { versions, rules, applied, proposal } = regrading;
  const newest = assignment.definition.own?.version;
  if (!cohort.leads && versions.length === 0 && !applied) return null;
  return (
    <Panel id="regrade" title="Regrade">
      <div className="mt-3 grid gap-2 text-13 wrap-anywhere text-ink-2">
        {versions.length > 0 && <VersionsLine versions={versions} newest={newest} />}
        {applied && (
          <p>
            Regraded <Moment ms={applied.atMs} /> <ByWhat {...applied} rules={rules} />, with{' '}
            {applied.withLosses
              ? 'gains and losses. Later work is treated alike.'
              : 'only the gains, so earlier work may keep points that the same code would not get now.'}{' '}
            {!proposal && unjudgedWords(applied)}
          </p>
        )}
        {cohort.leads && (
          <p role="status">
            {proposal ? (
              <Status proposal={proposal} rules={rules} />
            ) : (
              `A regrade judges all of this assignment’s work by ${newest ? `version ${newest}` : 'today’s suite'}, passes included. You see who would gain and who would lose before any points change.`
            )}
          </p>
        )}
      </div>
      {proposal?.kind === 'judging' && <TaskProgress task={proposal} />}
      {proposal?.kind === 'judged' && <Outcome {...proposal} />}
      {cohort.leads && (
        <RegradeControls
          named={{ cohort: cohort.id, assignment: assignment.id }}
          rules={rules}
          excluded={(proposal ?? applied)?.excluded ?? []}
          proposal={proposal && { id: proposal.id, offers: offersFor(proposal) }}
        />
      )}
    </Panel>
  );
}

function offersFor(proposal: Proposal): Choices {
  if (proposal.kind !== 'judged') return proposal.kind === 'judging' ? 'waiting' : 'again';
  return proposal.moved.some(({ from, to }) => to < from) ? 'gains-or-both' : 'gains';
}

function VersionsLine({ versions, newest }: Pick<Regrading, 'versions'> & { newest: number | undefined }) {
  const own = versions.filter(({ otherKata }) => otherKata === null);
  const named = versions.map(
    ({ version, otherKata, learners }) =>
      `version ${version}${otherKata === null ? '' : ` of “${visibleText(otherKata)}”`} (${counted(learners, 'learner')})`,
  );
  return (
    <p className={own.length > 1 ? 'text-ochre' : undefined}>
      The points come from {withAnd(named)}.
      {own.some(({ version }) => version !== newest) && ` The newest is version ${newest}.`}
    </p>
  );
}

function ByWhat({ version, excluded, rules }: Pick<Proposal, 'version' | 'excluded'> & Pick<Regrading, 'rules'>) {
  const titles = excluded.map((id) => `“${rules.find((rule) => rule.id === id)?.title ?? id}”`);
  return (
    <>
      by {version === undefined ? 'the site’s suite' : `version ${version}`}
      {titles.length > 0 && (
        <>
          {' '}
          without <AuthorText>{withAnd(titles)}</AuthorText>
        </>
      )}
    </>
  );
}

function Status({ proposal, rules }: { proposal: Proposal } & Pick<Regrading, 'rules'>) {
  const byWhat = <ByWhat {...proposal} rules={rules} />;
  switch (proposal.kind) {
    case 'judging':
      return <>The work is being judged {byWhat}. No points change yet.</>;
    case 'outdated':
      return 'The kata has a newer version than this regrade began with. Regrade again.';
    case 'failed':
      return 'The judge failed during this regrade, and no points have changed. Regrade again, or tell the operator.';
    case 'judged': {
      const { moved, adjusted } = proposal;
      return (
        <>
          The work has been judged {byWhat}.{' '}
          {moved.length === 0 ? 'Nobody’s points would change.' : 'No points change until you apply the results.'}{' '}
          {adjusted > 0 &&
            `${counted(adjusted, 'adjusted grade')} would stay as you set ${adjusted === 1 ? 'it' : 'them'}. `}
          {unjudgedWords(proposal)}
        </>
      );
    }
  }
}

function unjudgedWords({ unjudged }: Pick<Proposal, 'unjudged'>): string {
  const { 'internal-error': failed, 'other-operations': other } = unjudged;
  return [
    other > 0 && `Not regraded: ${counted(other, 'submission')} written for other operations.`,
    failed > 0 &&
      `The suite or the judge failed on ${counted(failed, 'submission')}, whose ${failed === 1 ? 'learner loses' : 'learners lose'} nothing.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function Outcome({ moved, causes, excluded }: Proposal & { kind: 'judged' }) {
  const cautions = [
    moved.some(({ from, to }) => to < from) &&
      'If you apply only the gains, those who would lose keep points that the same code gets no more, as in a make-up.',
    excluded.length > 0 &&
      'A rule that you leave out costs no points, but verdicts still show it. Before a make-up, upload a version without it.',
  ];
  return (
    <>
      <PointChanges groups={moved} />
      {causes.map(({ title, learners }) => (
        <p key={title} className="mt-3 text-13 wrap-anywhere text-ink-2">
          {counted(learners, 'learner')} would lose points to the rule “<AuthorText>{title}</AuthorText>”.
        </p>
      ))}
      <p className="mt-3 text-13 text-ochre empty:hidden">{cautions.filter(Boolean).join(' ')}</p>
    </>
  );
}
