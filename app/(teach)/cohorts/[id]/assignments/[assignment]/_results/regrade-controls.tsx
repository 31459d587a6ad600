'use client';
/** Starts an assignment's regrade, perhaps without some rules, and takes the instructor's decision on it. */
import { useState } from 'react';
import { Tick } from '#app/(teach)/cohorts/_forms/tick.tsx';
import { useSending } from '#app/(teach)/cohorts/_forms/use-sending.tsx';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { decideAssignmentRegrade, startAssignmentRegrade } from '#server/cohorts/regrade/actions.ts';
import type { ExcludableRule } from '#server/summaries/results/select-regrading.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Told } from '#ui/controls/told.tsx';
import { AuthorText } from '#ui/text/with-code.tsx';

/** What the instructor can do with a proposed regrade, besides discarding it. */
export type Choices = 'waiting' | 'again' | 'gains' | 'gains-or-both';

interface RegradeControlsProps {
  named: AssignmentKey;
  rules: readonly ExcludableRule[];
  /** The rules that the latest regrade leaves out. */
  excluded: readonly string[];
  proposal: { id: string; offers: Choices } | null;
}

export function RegradeControls({ named, rules, excluded, proposal }: RegradeControlsProps) {
  const { refreshNow } = useRefresh();
  const { send, pending, refusal } = useSending({ onRefused: refreshNow });
  const [told, setTold] = useState<{ message: string; whileJudging: boolean } | null>(null);
  const [edited, setEdited] = useState<readonly string[] | null>(null);
  const ticked = rules.map(({ id }) => id).filter((id) => (edited ?? excluded).includes(id));
  // The results on the page are for other rules, so they cannot be applied.
  const isEdited = edited !== null && new Set(ticked).symmetricDifference(new Set(excluded)).size > 0;
  const offers = proposal === null || isEdited ? 'again' : proposal.offers;

  const done = (whileJudging: boolean) => (outcome: { message: string }) => {
    setTold({ ...outcome, whileJudging });
    if (!whileJudging) setEdited(null);
    refreshNow();
  };
  const start = () => send(() => startAssignmentRegrade({ ...named, excluded: ticked }), done(true));
  const decision = (apply: 'gains' | 'both' | 'nothing', label: string) => (
    <Button
      look={apply === 'nothing' ? 'ghost' : 'plain'}
      aria-disabled={pending}
      onClick={() => send(() => decideAssignmentRegrade({ ...named, regrade: proposal!.id, apply }), done(false))}
    >
      {label}
    </Button>
  );

  return (
    <div className="mt-3 grid gap-3 print:hidden">
      {rules.length > 1 && (
        <Fold
          title="Leave out a rule that the task never stated"
          aside={ticked.length > 0 && `${ticked.length} left out`}
        >
          <div className="grid gap-1 pb-3 pl-5.5 wrap-anywhere">
            {rules.map(({ id, title, lackedBy }) => (
              <Tick
                key={id}
                checked={ticked.includes(id)}
                hint={lackedBy === null ? undefined : `not in version ${lackedBy}`}
                onChange={(isOn) => setEdited(isOn ? [...ticked, id] : ticked.filter((one) => one !== id))}
              >
                <span>
                  <AuthorText>{title}</AuthorText>
                </span>
              </Tick>
            ))}
          </div>
        </Fold>
      )}
      {told && (!told.whileJudging || offers === 'waiting') && <Told outcome={told} />}
      <div className="flex flex-wrap gap-2">
        {offers === 'again' && (
          <Button aria-disabled={pending} onClick={start}>
            {proposal ? 'Regrade again' : 'Regrade'}
          </Button>
        )}
        {offers === 'gains' && decision('gains', 'Apply the results')}
        {offers === 'gains-or-both' && decision('gains', 'Apply only the gains')}
        {offers === 'gains-or-both' && decision('both', 'Apply gains and losses')}
        {proposal && decision('nothing', 'Discard')}
      </div>
      <RefusalNote message={refusal} className="" />
    </div>
  );
}
