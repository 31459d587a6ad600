/**
 * Finds where a sentence mentions its cited events, in the judge's forms: "at tick 7", "event 7", "at 168.4 ms", "at 2
 * min 30 s".
 */
import { duration, inMilliseconds } from '#content/words/time.ts';
import type { Trace } from '#contract/verdict/trace.ts';

const anyMention = /\b(?:at tick \d+|event \d+|at (?:\d+ h(?: \d+ min)?|\d+ min(?: \d+ s)?|\d+(?:\.\d+)? m?s))\b/g;

/** The end of each cause's mention; null if it has none. No mention counts for two causes. */
export function mentionsOf(message: string, causes: readonly number[], trace: Trace): (number | null)[] {
  const mentions = [...message.matchAll(anyMention)].map(({ 0: words, index }) => ({
    words,
    end: index + words.length,
  }));
  const open = new Set(mentions);
  const found = causes.map((event) => {
    const names = namesOf(event, trace);
    const mention = [...open].find(({ words }) => names.has(words));
    if (mention) open.delete(mention);
    return mention?.end ?? null;
  });
  // A sentence may date an effect by its request, rather than by its event. If there is one mention per cause, their
  // order decides.
  const isSure = !found.includes(null) || mentions.length !== causes.length;
  return isSure ? found : mentions.map(({ end }) => end);
}

function namesOf(event: number, { events }: Trace): ReadonlySet<string> {
  const at = events[event]?.at;
  const times = at === undefined ? [] : [`${at} ms`, `${Math.round(at)} ms`, inMilliseconds(at), duration(at)];
  return new Set([`at tick ${event}`, `event ${event}`, ...times.map((time) => `at ${time}`)]);
}
