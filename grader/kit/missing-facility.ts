/**
 * A program that uses something the sandbox lacks may catch the error, and then break rules although its logic is
 * sound. Its verdict must name what is missing. No program gains a pass here.
 */
import type { CrashSite, Program } from '#contract/judge/judge-session.ts';
import { caught, explained, followedBy, likeliest, quotes, siteOf, tellsOfUndefined } from '#contract/judge/missed.ts';
import type { Steps } from '../check/steps.ts';
import { playOnce } from './scenario/playing.ts';
import type { Scenario } from './scenario/scenario.ts';
import { directedCountOf, type Scheduled, schedulesOf } from './scenario/schedules.ts';
import { tallyLog } from './world/log.ts';
import type { Subject } from './world/subject.ts';

const farBehind = { nowMs: 0, stepMs: 1 };
/** Gains over 400 days at each reading, which changes every part of the date. */
const jumpingAhead = { nowMs: 4e12, stepMs: 34_567_891_234 };

/** Each costs one more execution. */
const decoysMax = 8;

interface Ending {
  crash?: CrashSite;
  /** The sentence of the crash, or of the rule in question. */
  told: string;
  /** The sentences of everything that went wrong. */
  allTold: string;
  events: number;
}

const badCall = /is not a (?:function|constructor)/;

/** The errors of a call and of destructuring quote the program's source, so a decoy cannot copy them. */
const isAlike = (real: Ending, decoyed: Ending): boolean =>
  real.events === decoyed.events &&
  real.crash?.line === decoyed.crash?.line &&
  (real.allTold === decoyed.allTold ||
    (badCall.test(real.allTold) && badCall.test(decoyed.allTold)) ||
    real.allTold.includes('Cannot destructure'));

/** Plays a failed schedule again, to see if it used something missing. `rule` is undefined if it crashed. */
export function* missingBehind(
  played: { program: Program; subject: Subject },
  { play, seed }: Scheduled,
  rule?: string,
): Steps<CrashSite | undefined> {
  const { program } = played;
  if (!program.missed) return undefined;
  function* again(): Steps<Ending> {
    const log = tallyLog(played.subject.meter);
    const outcome = yield* playOnce(played, play, seed, log);
    const { events } = log;
    if (outcome.kind === 'crashed') {
      const { message, line } = outcome.crash;
      return { crash: { error: message, line }, told: message, allTold: message, events };
    }
    const messages = [...outcome.findings.values()].map(({ message }) => message);
    const allTold = [...messages, program.escaped?.()?.error].join('\n');
    return { told: outcome.findings.get(rule ?? '')?.message ?? '', allTold, events };
  }

  const ending = yield* again();
  const { crash, told, allTold, events } = ending;
  const missed = program.missed();
  const cause = likeliest(missed, allTold);
  if (cause && crash) return explained(crash, missed);
  if (cause) return cause.effect === 'threw' && !quotes(allTold, cause) ? caught(cause) : siteOf(cause);

  // A decoy changes nothing for an unguarded use, but sends a feature test down its other branch.
  // The latest goes first, because the program got past the earlier ones.
  const reads = missed.filter(({ effect }) => effect === 'undefined').toReversed();
  for (const read of reads.slice(0, decoysMax)) {
    program.setDecoy?.(read);
    const other = yield* again();
    program.setDecoy?.(null);
    const isUsed = program.missed().some(({ error, effect }) => error === read.error && effect === 'threw');
    if (!isUsed || !isAlike(ending, other)) continue;
    if (crash) return followedBy(read, crash);
    return tellsOfUndefined(allTold) ? siteOf(read) : caught(read);
  }

  // The frozen `Date` is to blame only if another time changes the failure.
  const date = missed.find(({ effect }) => effect === 'frozen');
  if (!date) return undefined;
  for (const otherDate of [farBehind, jumpingAhead]) {
    program.moveDate?.(otherDate);
    const other = yield* again();
    program.moveDate?.(null);
    if (other.told !== told || other.events !== events) return siteOf(date);
  }
  return undefined;
}

/**
 * Finds whether a program broke no rule only because `Date` is frozen, as with the time in a downstream key. Plays the
 * directed schedules among the session's first `count` again: see `Rule.onAnyDate`.
 */
export function* hiddenByDate(
  session: { program: Program; subject: Subject; scenarios: readonly Scenario[]; seed: number },
  count: number,
): Steps<CrashSite | undefined> {
  const { program, subject, scenarios } = session;
  if (!program.hasReadDate?.()) return undefined;
  const rules = scenarios.flatMap((scenario) => scenario.rules).filter((rule) => rule.onAnyDate);
  if (rules.length === 0) return undefined;
  const scheduleAt = schedulesOf(scenarios, session.seed);
  for (let index = 0; index < Math.min(count, directedCountOf(scenarios)); index++) {
    const { play, seed } = scheduleAt(index)!;
    program.moveDate?.(jumpingAhead);
    const outcome = yield* playOnce(session, play, seed, tallyLog(subject.meter));
    program.moveDate?.(null);
    const rule = rules.find(({ id }) => outcome.kind === 'played' && outcome.findings.has(id));
    const date = rule && program.missed?.().find(({ effect }) => effect === 'frozen');
    if (date) return { ...siteOf(date), error: `${date.error} If Date moved, your code would break “${rule.title}”.` };
  }
  return undefined;
}
