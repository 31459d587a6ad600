import type { CrashSite } from '#contract/judge/judge-session.ts';

const withoutMessage = { error: 'Thrown object without a message' };

/**
 * Describes what isolated-vm passes on when the isolate throws: a primitive, or an Error of this realm with the
 * isolate's stack. A browser passes on other objects too.
 */
export function describeThrownOut(error: unknown): CrashSite {
  if (Object(error) === error && !(error instanceof Error)) {
    const { name = 'Error', message } = error as Partial<Error>;
    return typeof message === 'string' ? { error: `${name}: ${message.slice(0, 480)}` } : withoutMessage;
  }
  if (!(error instanceof Error))
    return { error: `Thrown ${typeof error === 'string' ? `text: ${error.slice(0, 480)}` : String(error)}` };
  if (error.message.startsWith('An object was thrown from supplied code')) return withoutMessage;
  const position = /\bsolution:(\d{1,7}):(\d{1,7})/.exec(String(error.stack));
  const plain = error.message.replace(/ \[solution:\d+:\d+\]$/, '').slice(0, 480);
  return {
    error: `${error.name}: ${plain}`,
    ...(position ? { line: Number(position[1]), column: Number(position[2]) } : {}),
  };
}
