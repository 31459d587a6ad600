import { expect, test } from 'vitest';
import { hooked, requireVersion, UnfitGo } from './hooks.ts';

test.each(['go1.26', 'go1.26.3', 'go1.26rc1', 'go1.26.3 (Red Hat 1.26.3-1)'])('the judge takes %s', (release) => {
  expect(() => requireVersion(release)).not.toThrow();
});

test.each(['go1.25.9', 'go1.27.0', 'go1.260', 'go1.2'])('the judge refuses %s, and says why', (release) => {
  expect(() => requireVersion(release)).toThrow(
    new UnfitGo(
      `This code relies on the insides of Go: it expected version 1.26, but found ${release}. See docs/develop/dependencies.md.`,
    ),
  );
});

test('patching Go’s runtime keeps its line numbers', () => {
  expect(hooked('go1.26.3', 'runtime/lock_wasip1.go', 'func beforeIdle(int64, int64) (*g, bool) {\n}\n')).toBe(
    'func beforeIdle(int64, int64) (*g, bool) { if true { return dojoIdle() };\n}\n',
  );
});

test.each([0, 2])('the judge refuses a Go runtime in which the text to patch occurs %i times', (times) => {
  expect(() => hooked('go1.26.9', 'runtime/select.go', 'j := cheaprandn(1)\n'.repeat(times))).toThrow(
    `go1.26.9: it expected “j := cheaprandn(” once in runtime/select.go, but found it ${times} times.`,
  );
});
