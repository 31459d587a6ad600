/** A fact that several rules share: why one request's entry did not keep another from charging. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { History } from '../../world/history.ts';
import { because, done, heard, lifeText, made, Name, name, quotedKey } from '../../world/phrases.ts';
import type { Call, Run } from '../../world/runs.ts';
import { settledBy } from './facts.ts';

/** Explains how `charge` got past what `first` had written. Null unless the store's history shows it. */
export function wayPast(first: Run, charge: Call, history: History): Finding | null {
  const { runs, calls } = history;
  const run = runs[charge.request]!;
  if (run === first) return null;
  const isEarlier = ({ effectIn }: Call): boolean => effectIn !== null && effectIn <= charge.issuedIn;
  const looks = run.storeCalls.filter((call) => call.storeKey !== null && isEarlier(call));
  const writes = first.storeCalls.filter((call) => call.wrote && call.after && isEarlier(call));
  const unheard = run.storeCalls.find((call) => call.id < charge.id && !settledBy(call, charge.issuedIn));
  if (looks.length === 0 && unheard)
    return finding`${Name(run)} had not waited for its call to ${unheard.name} ${made(unheard)}.`;
  if (looks.length === 0) return finding`${Name(run)} had not looked in the store.`;
  if (writes.length === 0) return finding`${Name(first)} had stored nothing by then.`;
  const write = writes.findLast(({ storeKey }) => looks.some((look) => look.storeKey === storeKey));
  if (!write)
    return finding`${Name(first)} had used the store key ${quotedKey(writes[0]!.storeKey!)}, but ${name(run)} used ${quotedKey(looks[0]!.storeKey!)} ${done(looks[0]!)}.`;

  const look = looks.findLast(({ storeKey }) => storeKey === write.storeKey)!;
  const what = `${name(first)}’s ${write.leaves}`;
  if (look.effectIn! < write.effectIn!)
    return finding`${Name(run)} had last looked at that store key ${done(look)}, before ${what} was there.`;
  const { expiresAt } = write.after!;
  if (expiresAt <= look.effectAt!) {
    const timed = writes.find(({ after }) => after!.expiresAt === expiresAt)!;
    return finding`${Name(first)} had written its ${timed.leaves!} ${done(timed)} ${lifeText(timed)}.`;
  }
  const change = calls.find((call) => call.wrote && call.before === write.after && isEarlier(call));
  if (change) {
    const whose = change.request === first.index ? `its own ${write.leaves}` : what;
    const how = change.repeats ? ', with the second attempt of a call' : '';
    const changed = finding`${Name(runs[change.request]!)} had ${change.after ? 'changed the entry with' : 'deleted'} ${whose} ${done(change)}${how}.`;
    return { ...because(changed, outdatedLook(change, write, history)), by: change };
  }
  if (look.seen !== write.after || look.faulted) return null;
  const met = look.verb === 'read' ? 'had found' : 'had failed to replace';
  return finding`${Name(run)} ${met} ${what} ${done(look)}, and carried on.`;
}

/** Says so if the last thing that a handler heard before `change` was a late answer, from before `write`. */
function outdatedLook(change: Call, write: Call, { runs }: History): Finding | null {
  const look = runs[change.request]!.storeCalls.findLast((call) => settledBy(call, change.issuedIn));
  if (!look?.isAnsweredLate || look.effectIn! > write.effectIn! || look.settledIn < write.effectIn!) return null;
  return finding`It had looked at the key ${done(look)}, but that answer only arrived ${heard(look)}, when it was out of date.`;
}
