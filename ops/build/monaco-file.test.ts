import { expect, test } from 'vitest';
import { requireMonacoFile } from './monaco-file.ts';

test('the editor’s build refuses a Monaco that has moved a file', () => {
  expect(requireMonacoFile('package.*')).toBe('./node_modules/monaco-editor/package.json');
  expect(() => requireMonacoFile('esm/moved.js')).toThrow('Monaco: it expected one file at esm/moved.js, but found 0.');
});
