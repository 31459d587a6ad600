/**
 * The entry of Python's script, which holds all of the editor's Python. Nothing in it may import Monaco or zod, except
 * their types. Client only.
 */
import type { SupportFor } from '../monaco/language-support.ts';
import { servePython, type PythonService } from './checker.ts';
import { indentWithSpaces, pythonConfiguration, pythonTokens } from './syntax.ts';

export const supportFor: SupportFor = (monaco) => ({
  configuration: pythonConfiguration(monaco),
  tokens: pythonTokens,
  indentation: { tabSize: 4, insertSpaces: true },
  afterPaste: indentWithSpaces,
  startChecker(task) {
    let service: PythonService | undefined;
    return {
      examine: (model) => (service ??= servePython(monaco, model, task)).examine(),
      dispose: () => service?.dispose(),
    };
  },
});
