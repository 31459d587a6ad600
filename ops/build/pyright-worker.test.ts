import { readFileSync } from 'node:fs';
import { Script } from 'node:vm';
import { expect, test } from 'vitest';
import { pyrightWorkerFile, readPyrightWorker } from './pyright-worker.ts';

const pathsIn = (script: string): string[] => script.match(/(?<="\/typeshed\/)[^"]+(?=":)/g) ?? [];

test('Python’s checker loses the stubs of third-party packages, and no other file', () => {
  const wanted = pathsIn(readFileSync(pyrightWorkerFile, 'utf8')).filter((path) => !path.startsWith('stubs/'));
  const script = readPyrightWorker().toString();
  expect(wanted).toContain('stdlib/builtins.pyi');
  expect(pathsIn(script)).toEqual(wanted);
  expect(() => new Script(script)).not.toThrow();
});

test.each([
  ['{"/typeshed/stdlib/a":"","/typeshed/stubs/b":""}', 'the reverse'],
  ['{"/typeshed/stdlib/a":""}', 'that a folder is missing'],
])('the editor’s build refuses a checker whose stubs are %s', (script, found) => {
  expect(() => readPyrightWorker(Buffer.from(script))).toThrow(`but found ${found}.`);
});
