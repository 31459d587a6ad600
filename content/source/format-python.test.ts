import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatPython, syntaxErrorsIn } from './format-python.ts';
import { formatWidth } from './format-source.ts';
import { countPythonLines, startRuff } from './python-line-count.ts';

startRuff(readFileSync('node_modules/@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm'));

function format(source: string): string {
  const formatted = formatPython(source);
  if (formatted.kind !== 'formatted') throw new Error(formatted.kind);
  return formatted.source;
}

test.each(globSync('content/katas/*/starter.py'))('%s fits 80 columns, and formatting leaves it as it is', (file) => {
  const source = readFileSync(file, 'utf8');
  expect(source.split('\n').filter((line) => line.length > formatWidth)).toEqual([]);
  expect(format(source)).toBe(source);
});

test('formatting sets quotes and indentation, and keeps Windows line endings', () => {
  expect(format("if a:\r\n\tb('c')\r\n")).toBe('if a:\r\n    b("c")\r\n');
});

test('formatting reports where a syntax error is, and ignores an unused import', () => {
  expect(formatPython('import json\nb = = 1\n')).toMatchObject({ kind: 'syntax-error', line: 2 });
  expect(syntaxErrorsIn('import json\n"𝒜" + $\n')[0]).toMatchObject({ startLineNumber: 2, startColumn: 8 });
});

test('wrapping at 80 columns keeps the judge’s count', () => {
  const wide = `async def handle_payment(request: Request, environment: Environment, attempts: int = 3) -> Response:
    if request.headers.get("idempotency-key") is None or request.body["amount"] <= 0 or attempts <= 0:
        return Response(422, {"error": "this key was used with a different request body"})  # never retried
    left_behind = record.status == "in_progress" and environment.now() - record.created_at > 120_000
`;
  const solutions = globSync('content/katas/idempotent-payments/solutions/*.py');
  expect(format(wide)).not.toBe(wide);
  for (const source of [wide, ...solutions.map((file) => readFileSync(file, 'utf8'))])
    expect(countPythonLines(format(source), 'handle_payment')).toEqual(countPythonLines(source, 'handle_payment'));
});
