/// <reference lib="esnext.error" />
/** Supplies what the realm and the worlds need of the judge's V8, if the browser lacks it. Import this first. */
import { programFile } from '../sandbox/module-wrapper.ts';

function supply(holder: object, name: string, value: unknown): void {
  if (!(name in holder)) Object.defineProperty(holder, name, { value, writable: true, configurable: true });
}

supply(Error, 'isError', (value: unknown) => value instanceof Error);
supply(Error, 'captureStackTrace', () => undefined);
supply(globalThis, 'SuppressedError', class extends Error {});
supply(String.prototype, 'toWellFormed', function (this: string) {
  return this.replace(/\p{Surrogate}/gu, '\ufffd');
});
if (!('unicodeSets' in RegExp.prototype)) Object.defineProperty(RegExp.prototype, 'unicodeSets', { get: () => false });

const programFrame = new RegExp(`^(async\\*)?(.*)@${programFile}:(\\d+):(\\d+)$`, 'gm');

/** Firefox never calls `Error.prepareStackTrace`, but all its stacks come from one getter, which can. */
const stackOf = Object.getOwnPropertyDescriptor(Error.prototype, 'stack')?.get;
if (stackOf)
  Object.defineProperty(Error.prototype, 'stack', {
    configurable: false,
    get(this: Error): unknown {
      const stack = String(stackOf.call(this));
      const sites = [...stack.matchAll(programFrame)].map(([, waited, name, line, column]) => ({
        getScriptNameOrSourceURL: () => programFile,
        getFunctionName: () => name,
        getLineNumber: () => Number(line),
        getColumnNumber: () => Number(column),
        isAsync: () => waited !== undefined,
      }));
      return Error.prepareStackTrace?.(this, sites as NodeJS.CallSite[]) ?? stack;
    },
  });
