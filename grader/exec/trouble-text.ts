/** Says why a program could not be judged, and what to do about it. */
import { printable } from '#contract/text/sanitise.ts';
import { lineUnitsMax, linesMax, type Timeouts, protocolVersion, type Stop, type Trouble } from './protocol.ts';
import type { Found } from './steadiness.ts';

const quoteUnitsMax = 160;
const quote = (line: string | undefined): string =>
  line === undefined ? 'nothing' : `\`${printable(line.trim(), quoteUnitsMax)}\``;

/** Starts shortly before the first difference from `other`, if a quotation would end too soon to show it. */
export function contrast(line: string | undefined, other = ''): string {
  let same = 0;
  while (same < other.length && line?.[same] === other[same]) same++;
  return quote(same < quoteUnitsMax - 20 ? line : `…${line!.slice(same - 60)}`);
}

const isHello = (event: string): boolean => event.startsWith('["hello"');

export function troubleText({ trouble, exit }: Found, timeouts: Timeouts): string {
  const event = quote(trouble.event);
  switch (trouble.kind) {
    case 'exited':
      return exitText(trouble, exit.status);
    case 'silent':
      return silenceText(trouble, exit.late, isHello(trouble.event) ? timeouts.startMs : timeouts.eventMs);
    case 'wrong-hello':
      return `Your program answered ${event} with ${quote(trouble.line)}. Its first line must be the same: this judge speaks version ${protocolVersion} of the protocol, and you asked for that kata.`;
    case 'not-a-frame':
      return `Your program answered ${event} with ${quote(trouble.line)}, which is not a JSON array on one line. Standard output is only for frames: print everything else to standard error, and silence any build tool.`;
    case 'object':
      return `Your program answered ${event} with ${quote(trouble.line)}, but no frame holds a JSON object. List the values in the protocol’s order, and put an object’s JSON inside a string.`;
    case 'unknown-call':
      return `Your program answered ${event} with ${quote(trouble.line)}, which is no call that it can make there. ${trouble.advice ?? 'Check the name, the values and any JSON inside a string against the protocol.'}`;
    case 'huge':
      return `Your program answered ${event} with a line of over ${lineUnitsMax.toLocaleString('en')} characters: ${quote(trouble.line)}. End each frame with a line break.`;
    case 'endless':
      return `Your program answered ${event} with over ${linesMax.toLocaleString('en')} lines and no \`done\`. The last was ${quote(trouble.line)}. Check for an infinite loop.`;
    case 'extra':
      return `Your program wrote ${quote(trouble.line)} after it had finished ${event}. Write nothing between \`done\` or \`failed\` and the next event, and do not treat \`end\` or \`answer\` as an event.`;
    case 'unsteady':
    case 'sharing':
      return unsteadyText(trouble);
  }
}

function unsteadyText({ kind, isReordered, ...trouble }: Extract<Trouble, { kind: 'unsteady' | 'sharing' }>): string {
  const event = quote(trouble.event);
  const line = contrast(trouble.line, trouble.other);
  const other = contrast(trouble.other, trouble.line);
  if (kind === 'sharing') {
    // An order that follows objects' identities depends on the lives before, just as a shared variable does.
    const orOrder = isReordered ? ', or to loop over a hash table of objects, whose order is random' : '';
    return `Your program seems to share state between lives${orOrder}. A life answered ${event} with ${line}, but with ${other} when it ran alone on the same events. Keep nothing in global or static variables, not even a counter for ids, and begin afresh at each \`start\`. If you do that already, look for a rare use of the real clock or of unseeded randomness.`;
  }
  const advice = isReordered
    ? 'Only the order differs, so look for a loop over a hash table, whose order is random.'
    : 'Take time and random numbers only from the judge, use no threads, and do not rely on the order of a hash table.';
  return `Your program is not deterministic. Given the same events twice, a life answered ${event} once with ${line} and once with ${other}. ${advice}`;
}

function exitText({ event, last, partial }: Stop & { event: string }, status: number | string): string {
  // The shell's own codes.
  if (isHello(event) && (status === 126 || status === 127))
    return `Your program could not start: the shell ${status === 126 ? 'cannot execute' : 'did not find'} the command.`;
  const how = typeof status === 'number' ? `exited with code ${status}` : `was ended by ${status}`;
  const words = partial.trim() || last;
  const advice = isHello(event) ? 'Check that it compiles and starts.' : 'It must run until its input ends.';
  return `Your program ${how} before it had answered ${quote(event)}.${words ? ` Its last line was ${quote(words)}.` : ''} ${advice}`;
}

function silenceText({ event, last, partial }: Stop & { event: string }, late: string, limitMs: number): string {
  const what = `Your program did not finish ${quote(event)} within ${limitMs / 1_000} s.`;
  const [buffered] = late.trim().split('\n');
  if (partial.trim()) return `${what} It wrote ${quote(partial)} without a line break. End each line, then flush.`;
  if (buffered)
    return `${what} It wrote ${quote(buffered)} only when the judge closed its input. Read one line at a time, and flush standard output before you read the next.`;
  if (last)
    return `${what} Its last line was ${quote(last)}. End each event with \`done\`, then flush, and check for an infinite loop.`;
  return `${what} It wrote nothing. Flush standard output before each read, and check for an infinite loop or a return that skips the answer.`;
}
