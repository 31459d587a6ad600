import { afterAll, expect, test } from 'vitest';
import { judgeWith } from '../../testing/shared-judge.ts';
import { toyKata, toySolution } from '../../testing/toy.ts';

const judge = judgeWith({ katas: [toyKata] });
afterAll(() => judge.close());

const request = (statements: string) =>
  ({ kata: 'toy', language: 'typescript', source: toySolution(statements) }) as const;

/** An expression for the JSON of all that the statements saw. */
const observing = (statements: string): string => `(() => {
  const seen = [], see = (...values) => void seen.push(values);
  const attempt = (action) => { try { see(action()); } catch (error) { see('threw', error?.name ?? error); } };
  const one = new AbortController(), other = new AbortController(), { signal } = one;
  const on = (...rest) => signal.addEventListener('abort', ...rest);
  ${statements}
  return JSON.stringify(seen);
})()`;

const uses = {
  'the default reason': `see(signal.aborted, signal.reason, signal.throwIfAborted(), one.abort(), signal.aborted);
    const { reason } = signal;
    see(reason.name, reason.message, reason.code, String(reason), reason instanceof Error, reason instanceof DOMException);
    see(reason === AbortSignal.abort().reason, Object.keys(reason), DOMException.ABORT_ERR);`,
  'other reasons': `for (const reason of [null, 0, '', 'why']) attempt(() => AbortSignal.abort(reason).throwIfAborted());
    one.abort(1); one.abort(2); see(signal.reason);
    for (const error of [new DOMException(), new DOMException('a', 'TimeoutError'), new DOMException('b', { name: 'C', cause: 1 })])
      see(error.name, error.message, error.code, error.cause);`,
  listeners: `const twice = () => see('twice'), removed = () => see('removed');
    on(function (event) { see(this === signal, event.type, event.target === signal, signal.aborted); }, { once: true });
    on(twice); on(twice); on(twice, true); on(removed); signal.removeEventListener('abort', removed);
    on({ name: 'object', handleEvent() { see(this.name); } }); signal.addEventListener('other', removed);
    one.abort(); on(() => see('late')); one.abort();`,
  'listeners that a signal removes': `on(() => see(1), { signal: other.signal }); on(() => see(2), { signal: AbortSignal.abort() });
    on(() => see(3), { signal }); on(() => see(4), { signal: new AbortController().signal }); other.abort(); one.abort();`,
  'listeners that change the list': `const removed = () => see('removed');
    on(() => { signal.removeEventListener('abort', removed); on(() => { see('added'); on(() => see('last')); }); one.abort(); });
    on(() => see('kept')); on(removed); one.abort();`,
  'a stopped event': `on((event) => see(event.stopImmediatePropagation())); on(() => see(2)); one.abort();`,
  onabort: `see(signal.onabort); on(() => see(1)); signal.onabort = () => see('replaced'); on(() => see(3));
    signal.onabort = function ({ type }) { see(type, this === signal); }; one.abort();
    other.signal.onabort = see; other.signal.onabort = null; other.abort();`,
  any: `const both = AbortSignal.any([signal, other.signal]), nested = AbortSignal.any(new Set([both, signal]));
    nested.onabort = () => see('nested'); both.onabort = () => see('both');
    on(() => { see(both.aborted, nested.reason); other.abort(2); }); one.abort(1);
    see(both.reason, AbortSignal.any([other.signal, signal]).reason, AbortSignal.any([]).aborted);`,
  mistakes: `[() => new AbortSignal(), () => AbortSignal.any([one]), () => AbortSignal.any(signal), () => on(1),
    () => on(see, { signal: other }), () => { signal.aborted = true; }, one.abort].forEach(attempt);`,
  classes: `class Own extends AbortController { abort() { super.abort('own'); } }
    const own = new Own(); own.abort();
    see(own.signal.reason, signal instanceof AbortSignal, String(one), String(signal), one, Object.keys(signal));
    see(AbortController.name, AbortSignal.name, DOMException.name);`,
};

test.each(Object.entries(uses))('the sandbox’s AbortController agrees with Node’s on %s', async (_, statements) => {
  const expected = new Function(`'use strict'; return ${observing(statements)}`)() as string;
  const verdict = await judge.grade(request(`throw ${observing(statements)};`));
  expect(verdict).toMatchObject({ error: `Thrown text: ${expected}` });
});

test('a listener’s error ends the program, even if it catches errors around abort()', async () => {
  const report = await judge.run(
    request(`const one = new AbortController();
      one.signal.onabort = () => { throw new RangeError('in a listener'); };
      try { one.abort(); } catch {}`),
  );
  expect(report).toMatchObject({
    kind: 'crashed',
    error: expect.stringContaining('RangeError: in a listener'),
    line: 10,
  });
});

test('an abort hands out no object that two nodes could both change', async () => {
  const statements = `function reach(value, found = new Set()) {
      if (Object(value) !== value || found.has(value)) return found;
      reach(Object.getPrototypeOf(value), found.add(value));
      for (const key of Reflect.ownKeys(value))
        for (const part of Object.values(Object.getOwnPropertyDescriptor(value, key))) reach(part, found);
      return found;
    }
    function handedOut() {
      const one = new AbortController(), all = [one, AbortSignal.abort().reason, AbortSignal.any([])];
      one.signal.onabort = (event) => all.push(event, event.target.reason);
      one.abort();
      return reach(all);
    }
    throw [...handedOut().intersection(handedOut())].filter((shared) => !Object.isFrozen(shared)).length;`;
  expect(await judge.grade(request(statements))).toMatchObject({ error: 'Thrown 0' });
});
