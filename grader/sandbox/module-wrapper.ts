/**
 * How a submission's code is wrapped. Code on both sides of the isolate's wall needs this, so it imports nothing and is
 * also bundled into the realm.
 */

/** The name under which a submission's code is compiled, and so the name of its stack frames. */
export const programFile = 'solution';

/** How many lines `wrapModule` puts above the learner's code. */
export const wrapperLines = 1;

/**
 * Wraps a printed module as an expression: a function that evaluates it afresh and returns the contract's exports as
 * data.
 *
 * The module's statements go directly into that function. esbuild's own wrapper creates three objects with getters and
 * nine functions per instance, which took a tenth of a short Raft schedule: every simulated process is an
 * instance, and so is every restart.
 *
 * @param body the module's statements without their exports; modules are strict, so the wrapper adds "use strict"
 * @param locals the local name of each export
 */
export const wrapModule = (body: string, locals: Readonly<Record<string, string>>): string =>
  `(function(){"use strict";\n${body}\nreturn {${Object.entries(locals)
    .map(([name, local]) => `${name}:${local}`)
    .join(',')}}})`;

/**
 * The key under which a stateless module's wrapper lists its top-level bindings, beside the exports. No contract has
 * such an export.
 */
export const bindingsKey = '$bindings$';

/** Whether a module's code can create a promise. */
export const isPromising = (code: string): boolean => /\b(?:async|Promise|queueMicrotask)\b/.test(code);

/** Makes `SourcePositions.rewrite` from `original`. */
export const rewriting =
  (original: (line: number, column: number) => { line: number; column: number } | undefined) =>
  (text: string): string =>
    text.replace(/\bsolution:(\d{1,7}):(\d{1,7})/g, (whole, line, column) => {
      const at = original(Number(line), Number(column));
      return at ? `${programFile}:${at.line}:${at.column}` : whole;
    });
