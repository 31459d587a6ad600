/** Says why a program behind one of our drivers could not be judged. Its learner has never seen a frame. */
import { type LocalLanguage, localTraits } from '#contract/language/local-languages.ts';
import { grouped } from '#contract/text/counted.ts';
import { frameIn, linesMax, type Timeouts, type Trouble } from './protocol.ts';
import type { Found } from './steadiness.ts';
import { contrast, troubleText } from './trouble-text.ts';

export function driverTroubleText(found: Found, timeouts: Timeouts, language: LocalLanguage): string {
  const { trouble, exit } = found;
  const event = eventInWords(trouble.event);
  if (event === undefined) return troubleText(found, timeouts);
  switch (trouble.kind) {
    case 'silent':
      return `Your node did not finish ${event} within ${timeouts.eventMs / 1_000} s. Check for an infinite loop. A method may not wait for time to pass or for a message.`;
    case 'endless':
      return `Your node made over ${grouped(linesMax)} calls in ${event}. Check for an infinite loop.`;
    case 'huge':
      return `Your node sent, saved or printed far too large a value in ${event}.`;
    case 'exited':
      return exit.stderr.includes('overflowed its stack')
        ? `Your node ran out of stack in ${event}. Check for endless recursion.`
        : `Your program exited in ${event}. It must keep running, because it hosts all nodes.`;
    case 'unsteady':
    case 'sharing':
      return unsteadyText(trouble, event, language);
    case 'wrong-hello':
    case 'not-a-frame':
    case 'object':
    case 'unknown-call':
    case 'extra':
      return troubleText(found, timeouts);
  }
}

/** A driver writes this to standard error if it is interrupted, or its learner's code exits. */
export const stoppedLine = /^At line (\d{1,7})\.$/m;

/** Under our drivers, only a process's own randomness can change an order. So a life that is steady alone shares state. */
function unsteadyText(
  { kind, line, other, isReordered }: Extract<Trouble, { kind: 'unsteady' | 'sharing' }>,
  event: string,
  language: LocalLanguage,
): string {
  const { aboutOrder } = localTraits[language];
  const calls = [line, other].map(callInWords);
  const one = contrast(calls[0], calls[1]);
  const another = contrast(calls[1], calls[0]);
  if (kind === 'sharing')
    return `Your nodes seem to share state. In ${event}, a node called ${one}, but ${another} when it ran alone on the same events. Keep nothing that changes in a static variable, not even a counter. If you have none, look for a rare use of the real clock or of unseeded randomness.`;
  const twice = `Given the same events twice, it called ${one} once and ${another} the other time, in ${event}.`;
  return isReordered
    ? `Your node works in a random order. ${twice} ${aboutOrder}`
    : `Your node is not deterministic. ${twice} ${aboutOrder} Also take time and random numbers only from Env, and start no threads.`;
}

/** Undefined unless the event runs the learner's code. */
function eventInWords(event: string): string | undefined {
  const [kind, , , , name] = frameIn(event) ?? [];
  if (kind === 'timer') return 'a timer’s callback';
  if (kind !== 'invoke') return undefined;
  return name === 'Node' ? 'its constructor' : `\`${String(name)}\``;
}

/** Undefined if the event ended instead. */
function callInWords(line: string | undefined): string | undefined {
  const [kind, ...values] = frameIn(line ?? '') ?? [];
  if (kind === 'call') return `${String(values[2])}(${values.slice(3).join(', ')})`;
  if (kind === 'ask') return `${String(values[1])}()`;
  if (kind === 'setTimer') return `setTimer(${String(values[1])})`;
  if (kind === 'line') return `line ${String(values[0])}`;
  return kind === 'random' || kind === 'clearTimer' ? `${kind}()` : undefined;
}
