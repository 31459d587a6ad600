/** That one node leads, and with which token. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { Words } from '../../world/coordination.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Moment, Reign } from '../books/book-entries.ts';
import { isBy, type Tenure, tenuresOf } from '../books/looking-back.ts';
import { actedOn } from './calls-told.ts';
import { claimText, lossTold } from './claims-told.ts';
import { trespassAt } from './conduct.ts';
import { leadsOnAfterStop } from './leaving.ts';
import { leadsUnclaimed, letsGoFirst, overstays } from './overstaying.ts';
import { because, type Breach, type Cause, deadline, joined, Name, name, when, type ElectionRule } from './rule.ts';

const someoneLed = ({ reigns }: Books): boolean => reigns.length > 0;
const leadChangedHands = ({ reigns }: Books): boolean => reigns.some(({ run }) => run !== reigns[0]!.run);

export const oneLeader: ElectionRule = {
  id: 'one-leader',
  title: 'Two nodes never lead at once',
  headline: 'Two leaders at once',
  explanation:
    'Two leaders would both do the work that must be done once. A node that is paused cannot help believing that it leads, which is why its writes carry a token. A node that is running has no such excuse.',
  harm: true,
  source: 'The contract: `lead` and `follow`',
  reached: leadChangedHands,
  check(books) {
    if (!books.overlap) return null;
    const { first, second, resumed } = books.overlap;
    if (!resumed) {
      const opening = finding`${Name(first.run)} took the lead ${when(first.began)}, and still led when ${name(second.run)} took it ${when(second.began)}.`;
      return withCulprit(books, opening, [first, second], second.began);
    }
    const other = resumed.reign === first ? second : first;
    const late = deadline(books, resumed.reign.run, resumed.at);
    const opening = finding`${Name(other.run)} took the lead ${when(other.began)}. ${Name(resumed.reign.run)} resumed from a pause ${when(resumed.moment)}, and still led ${when(late)}, more than ${limits.graceMs} ms later.`;
    return withCulprit(books, opening, [first, second], late);
  },
};

/** The claim on which a reign began, or else the last that its node had had by then. */
function tenureBehind(tenures: readonly Tenure[], { run, began }: Reign): Tenure | undefined {
  const own = tenures.filter((one) => one.run.client === run.client && one.made.event < began.event);
  return own.find(({ gone }) => !gone) ?? own.sort((one, other) => one.gone!.event - other.gone!.event).at(-1);
}

/** Adds which of two leaders had no right to lead: the one without a claim, or else the one with the younger claim. */
function withCulprit(books: Books, opening: Finding, both: readonly [Reign, Reign], moment: Moment): Breach {
  const tenures = tenuresOf(books, moment);
  const blame = ({ run, began }: Reign, why: Finding): Finding => ({
    ...joined(opening, why),
    by: began.by,
    atFault: run.client,
  });
  for (const reign of both) {
    const tenure = tenureBehind(tenures, reign);
    if (tenure && !tenure.gone) continue;
    const why = tenure
      ? lossTold(books, tenure)!
      : finding`${Name(reign.run)} had taken it with no ${books.election.on.words.claim} in the election.`;
    return { ...blame(reign, why), cause: () => causeOfLoss(books, reign, tenure, moment) };
  }
  const [older, younger] = both
    .map((reign) => ({ reign, ...tenureBehind(tenures, reign)! }))
    .sort((one, other) => one.made.event - other.made.event);
  const { reign, claim } = younger!;
  return blame(
    reign,
    joined(
      finding`${Name(older!.run)}’s ${claimText(books, older!.claim)} was still there, and older than ${name(reign.run)}’s ${claimText(books, claim)}.`,
      actedOn(books, reign.run, reign.began, Name(reign.run)),
    ),
  );
}

/** The rule that broke first, if a node leads at `moment` although the claim of its reign is gone or never was. */
function causeOfLoss(books: Books, reign: Reign, tenure: Tenure | undefined, moment: Moment): Cause {
  const gone = tenure?.gone;
  if (!gone || gone.event < reign.began.event) return because('leads-with-a-claim', leadsUnclaimed(books, reign));
  if (gone === reign.letGo) return because('follows-before-it-lets-go', letsGoFirst(books, reign));
  if (gone.call) return trespassAt(books, gone);
  if (reign.overstay && reign.overstay.at <= moment.at) return because('steps-down-in-time', overstays(books, reign));
  return leadsOnAfterStop(books, reign, moment);
}

export const tokensRise: ElectionRule = {
  id: 'tokens-rise',
  title: 'Each new leader has a greater token',
  headline: 'A new leader’s token did not rise',
  explanation:
    'The resource tells a stale leader from the current one only by their tokens. If a new token is smaller, the resource refuses the rightful leader. If it is the same, the resource also accepts the stale one.',
  harm: true,
  source: 'Burrows 2006, §2.4; Kleppmann 2016, “How to do distributed locking”',
  reached: leadChangedHands,
  check(books) {
    const { reigns } = books;
    for (const [index, reign] of reigns.entries()) {
      const { run, token, began } = reign;
      const earlier = reigns
        .slice(0, index)
        .findLast((one) => one.token > token || (one.token === token && one.run !== run));
      if (!earlier) continue;
      const who = earlier.run.client !== run.client ? name(run) : earlier.run === run ? 'it' : 'after a restart it';
      const opening = finding`${Name(earlier.run)} led with token ${earlier.token} ${when(earlier.began)}, and ${who} led with ${token === earlier.token ? 'the same token' : `token ${token}`} ${when(began)}.`;
      return { ...withStaleTenure(books, opening, earlier, reign), by: began.by, atFault: run.client };
    }
    return null;
  },
};

/** A token may be rightly chosen, but belong to a claim that is gone or to an earlier life. */
function withStaleTenure(books: Books, opening: Finding, earlier: Reign, reign: Reign): Breach {
  const { run, began, token } = reign;
  const tenure = tenureBehind(tenuresOf(books, began), reign);
  if (tenure && !tenure.gone && tenure.run !== run)
    return joined(opening, finding`Its ${claimText(books, tenure.claim)} from before the restart was still there.`);
  if (!tenure || token === earlier.token || !isBy(books, tenure.gone, earlier.began))
    return joined(opening, actedOn(books, run, began, Name(run)));
  return { ...joined(opening, lossTold(books, tenure)), cause: () => causeOfLoss(books, reign, tenure, began) };
}

export const leadOnce = ({ claim }: Words): ElectionRule => ({
  id: 'lead-once',
  title: 'A leader keeps its token',
  headline: 'A leader changed its token',
  explanation: `A token stands for one unbroken time as leader. If it changes, the node may have lost its ${claim} without stepping down, or taken its token from something that moves.`,
  source: 'The contract: `lead`',
  reached: someoneLed,
  check(books) {
    const reign = books.reigns.find(({ again }) => again);
    if (!reign?.again) return null;
    const { run, token, began, again } = reign;
    const tenure = tenureBehind(tenuresOf(books, again), reign);
    const loss = tenure && lossTold(books, tenure);
    const told = joined(
      finding`${Name(run)} led with token ${token} ${when(began)}. Without stepping down, it led with token ${again.token} ${when(again)}.`,
      loss ?? actedOn(books, run, again),
    );
    return {
      ...told,
      by: again.by,
      atFault: run.client,
      cause: () => loss && causeOfLoss(books, reign, tenure, again),
    };
  },
});
