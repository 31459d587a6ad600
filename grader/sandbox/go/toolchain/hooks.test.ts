import { expect, test } from 'vitest';
import { hooked, requireVersion, UnfitGo } from './hooks.ts';

test.each(['go1.26', 'go1.26.3', 'go1.26rc1', 'go1.26.3 (Red Hat 1.26.3-1)'])('the judge takes %s', (release) => {
  expect(() => requireVersion(release)).not.toThrow();
});

test.each(['go1.25.9', 'go1.27.0', 'go1.260', 'go1.2'])('the judge refuses %s, and says why', (release) => {
  expect(() => requireVersion(release)).toThrow(
    new UnfitGo(`This is ${release}, but the judge fits only the runtime of Go 1.26.`),
  );
});

test('patching Go’s runtime keeps its line numbers', () => {
  expect(hooked('go1.26.3', 'runtime/lock_wasip1.go', 'func beforeIdle(int64, int64) (*g, bool) {\n}\n')).toBe(
    'func beforeIdle(int64, int64) (*g, bool) { if true { return dojoIdle() };\n}\n',
  );
});

test.each([0, 2])('the judge refuses a Go runtime in which the text to patch occurs %i times', (times) => {
  expect(() => hooked('go1.26.9', 'runtime/select.go', 'j := cheaprandn(1)\n'.repeat(times))).toThrow(
    'The judge’s hooks do not fit the runtime of this go1.26.9: runtime/select.go does not have “j := cheaprandn(” exactly once.',
  );
});
