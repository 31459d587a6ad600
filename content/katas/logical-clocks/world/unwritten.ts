/** Recognises a function that the learner has not written yet. */
import type { Subject } from '#grader/kit/world/subject.ts';

/**
 * Whether `call`, which gives the program's function valid arguments, ends in that function's own placeholder. The
 * placeholder of another function that it calls does not count.
 */
export function isUnwritten(subject: Subject, name: string, program: unknown, call: () => unknown): boolean {
  const error = errorOf(subject, call);
  if (error === declared || error === `Error: ${name} is not written yet`) return true;
  // A signature from memory throws an error without a message, and so might a real bug. But real code reads `this` or
  // an argument first, and fails differently without them.
  return error === bare && errorOf(subject, () => Reflect.apply(program as () => unknown, undefined, [])) === bare;
}

const bare = 'Error';
/** Behind the program protocol, the program recognises its own placeholder, and the facade marks the error. */
const declared = Symbol('unwritten');

function errorOf(subject: Subject, call: () => unknown): string | typeof declared | null {
  try {
    call();
    return null;
  } catch (thrown) {
    if (Error.isError(thrown) && Object.hasOwn(thrown, 'unwritten')) return declared;
    return subject.crash(thrown).message.replace(/: $/, '');
  }
}
