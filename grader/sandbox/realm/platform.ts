/** Handles uses of platform globals that the sandbox lacks: says what to use instead, and records each use. */
import type { LocatedRemark } from '#contract/judge/judge-session.ts';
import { absentGlobals, absentHolder, type Want } from '../absent-globals.ts';
import type { Errors } from './errors.ts';

export interface Platform {
  /** Sets this kata's replacements, keyed by purpose. */
  offer(instead: Partial<Record<Want, string>>): void;
  /** `Date` was asked for the time. */
  askedForTime(): void;
  /** One remark per global that the submission tried to use, even if it caught the error. */
  remarks(): LocatedRemark[];
  forget(): void;
}

/** Installs the holder of absent globals. Must run before the realm is frozen. */
export function installPlatform(errors: Errors): Platform {
  let offered: Partial<Record<Want, string>> = {};
  const remarks = new Map<string, LocatedRemark>();
  const note = (name: string, message: string, error: object): void => {
    if (!remarks.has(name)) remarks.set(name, { message, ...errors.calledFrom(error) });
  };
  const advice = (want: Want): string => {
    const instead = offered[want];
    return instead === undefined ? '' : ` Use ${instead} instead.`;
  };

  const holder = {};
  for (const [name, want] of Object.entries(absentGlobals))
    Object.defineProperty(holder, name, {
      get() {
        const error = new ReferenceError(`${name} does not exist here.${advice(want)}`);
        const used = `Your code used ${name}, which does not exist here, so it threw an error`;
        const caught = `${used} (which your code may have caught).`;
        note(name, `${caught}${advice(want)} This may be the cause of other failures.`, error);
        throw error;
      },
    });
  Object.defineProperty(globalThis, absentHolder, { value: holder });

  return {
    offer: (instead) => void (offered = instead),
    askedForTime() {
      if (remarks.has('Date')) return;
      note('Date', `Date is frozen here: it always returns the same time.${advice('the time')}`, new Error());
    },
    forget: () => remarks.clear(),
    remarks: () => [...remarks.values()],
  };
}
