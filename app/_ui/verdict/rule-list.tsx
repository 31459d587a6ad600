/** Every rule of the suite by its title: broken, not reached or held. */
import { Check, CircleDashed, type LucideIcon } from 'lucide-react';
import type { RuleNotes } from '#contract/job/progress.ts';
import { counted } from '#contract/text/counted.ts';
import { rulesOf, type RuleResult, type Verdict } from '#contract/verdict/verdict.ts';
import { DiamondX } from '../signs/diamond-x.ts';
import { smallIcon } from '../signs/icon.ts';
import { toneClass, type Tone } from '../signs/status.tsx';
import { AuthorText } from '../text/with-code.tsx';
import { bonusesOf, ruleGroups, rulesShown, type RuleGroup } from './rule-groups.ts';

type Outcome = RuleResult['outcome'];

const signs: Record<Outcome, { tone: Tone; glyph: LucideIcon }> = {
  broken: { tone: 'broken', glyph: DiamondX },
  'not-reached': { tone: 'none', glyph: CircleDashed },
  held: { tone: 'held', glyph: Check },
};

/** Has no label, because the word is beside it or heads its group. */
function Sign({ outcome, tone = signs[outcome].tone }: { outcome: Outcome; tone?: Tone }) {
  const Glyph = signs[outcome].glyph;
  return <Glyph {...smallIcon} className={toneClass[tone]} />;
}

export function RuleList({ verdict, notes }: { verdict: Verdict; notes: RuleNotes | undefined }) {
  if (!rulesOf(verdict))
    return verdict.kind === 'passed' || verdict.kind === 'failed' ? (
      <p className="mt-5 text-12 text-ink-3">This older verdict didn’t record the result of each rule.</p>
    ) : null;
  const shown = rulesShown(verdict);
  const groups = ruleGroups(verdict, notes);
  return (
    <div>
      {groups.map((group) => (
        <Group key={group.heading} group={group} shown={shown} />
      ))}
      {verdict.kind !== 'passed' && <Bonuses verdict={verdict} />}
      <p className="mt-2 text-12 text-ink-3 empty:hidden">{remarksOn(verdict, groups, notes).join(' ')}</p>
    </div>
  );
}

/** `shown`: ids of the rules that have a counterexample. */
function Group({ group, shown }: { group: RuleGroup; shown: ReadonlySet<string> }) {
  const { heading, outcome, rules, count } = group;
  return (
    <>
      <h3 className="quiet-h">
        {heading}: {counted(count, 'rule')}
      </h3>
      <ul aria-label={heading}>
        {rules.map(({ id, title }) => (
          <li key={id} className="rule-line">
            <Sign outcome={outcome} />
            <div className="min-w-0 grow">
              <AuthorText>{title}</AuthorText>
              {outcome === 'broken' && (
                <span className="block text-12 text-ink-3">
                  <span className="font-mono" translate="no">
                    {id}
                  </span>
                  {!shown.has(id) && ', no counterexample shown'}
                </span>
              )}
            </div>
          </li>
        ))}
      </ul>
    </>
  );
}

function remarksOn(verdict: Verdict, groups: readonly RuleGroup[], notes: RuleNotes | undefined): string[] {
  const has = (outcome: Outcome): boolean => groups.some((group) => group.outcome === outcome);
  const stopped =
    verdict.kind === 'crashed' ? 'The judge stopped at the error' : 'The judge stops early after a failure';
  const tester = 'steps' in verdict && verdict.steps ? 'a step' : 'an execution';
  return [
    has('not-reached') && `The judge checks a rule only if ${tester} puts it to the test.`,
    has('held') && verdict.kind !== 'passed' && `${stopped}, so other rules may still break.`,
    notes?.kind === 'withheld' &&
      'The full list would give the task away, so it’s hidden until your from-memory attempt ends.',
  ].filter((remark) => remark !== false);
}

const bonusWords: Record<Outcome, string> = { held: 'passed', broken: 'missed', 'not-reached': 'not checked' };

/** A missed bonus fails nothing, so it isn't vermilion. */
export function Bonuses({ verdict }: { verdict: Verdict }) {
  return bonusesOf(verdict).map(({ id, title, outcome }) => (
    <div key={id} className="rule-line mt-1">
      <Sign outcome={outcome} tone={outcome === 'broken' ? 'caution' : undefined} />
      <div className="min-w-0 grow">
        <b className="font-medium">
          Bonus {outcome === 'held' && verdict.kind !== 'passed' ? 'not broken so far' : bonusWords[outcome]}:
        </b>{' '}
        {title === undefined ? <code translate="no">{id}</code> : <AuthorText>{title}</AuthorText>}
      </div>
    </div>
  ));
}
