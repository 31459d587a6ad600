/** Reads what `writeExecution` wrote, and says in one sentence what is wrong with any other file. */
import { z } from 'zod';
import { traceSchema } from '#contract/verdict/trace.ts';
import { counterexampleSchema, violationSchema } from '#contract/verdict/verdict.ts';
import { type ExportedExecution, format, version } from '../execution-file.ts';

export type ReadExecution = { kind: 'read'; execution: ExportedExecution } | { kind: 'refused'; reason: string };

const envelopeSchema = z.object({ format: z.literal(format), version: z.number().int().positive() });

const executionSchema = z
  .object({
    ...counterexampleSchema.partial().shape,
    ...violationSchema.pick({ invariant: true, message: true, line: true }).partial().shape,
    kata: z.string(),
    suite: z.string(),
    causes: counterexampleSchema.shape.causes,
    trace: traceSchema,
  })
  .superRefine(({ trace, causes, violatedAt }, context) => {
    const complain = (path: (string | number)[], message: string) =>
      context.addIssue({ code: 'custom', path, message });
    const missing = (index: number) => `there is no event ${index}: the trace has ${trace.events.length}`;
    if (violatedAt !== undefined && !trace.events[violatedAt]) complain(['violatedAt'], missing(violatedAt));
    causes.forEach((cause, i) => !trace.events[cause] && complain(['causes', i], missing(cause)));
    trace.events.forEach(({ node }, i) => {
      if (node >= trace.nodes)
        complain(['trace', 'events', i, 'node'], `there is no node ${node}: nodes is ${trace.nodes}`);
    });
  });

export function readExecution(file: Uint8Array | string): ReadExecution {
  const text = typeof file === 'string' ? file.replace(/^\ufeff/, '') : fileText(file);
  if (text === null) return refused('This file is not UTF-8 or UTF-16 text.');
  if (text.trim() === '') return refused('This file is empty.');
  const value = parsed(text);
  if (value === undefined)
    return refused(isCutOff(text) ? 'This file is truncated. Export or copy it again.' : 'This file is not JSON.');
  const envelope = envelopeSchema.safeParse(value);
  if (!envelope.success) return refused(`This file is not an execution: its format is not “${format}”.`);
  if (envelope.data.version > version)
    return refused(
      `This file was written by a newer Quorum Dojo, in version ${envelope.data.version} of the format. This installation reads version ${version}.`,
    );
  const execution = executionSchema.safeParse(value);
  if (!execution.success) return refused(firstIssue(execution.error));
  // Returns the file's own trace, because zod drops fields named `__proto__`, and a learner's key may have that name.
  return { kind: 'read', execution: { ...execution.data, trace: (value as ExportedExecution).trace } };
}

const refused = (reason: string): ReadExecution => ({ kind: 'refused', reason });

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** "This file is damaged at trace.events[3].kind: …" */
function firstIssue({ issues: [issue] }: z.ZodError): string {
  return `This file is damaged at ${z.core.toDotPath(issue!.path)}: ${issue!.message}.`;
}

/** Decodes UTF-8 or UTF-16, with or without a byte order mark. Returns null for anything else. */
export function fileText(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** JSON begins with an ASCII character, which UTF-16 pairs with a zero byte. */
function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
}

/** Whether a text is a truncated JSON document: one of its strings, arrays or objects never ends. */
export function isCutOff(text: string): boolean {
  let depth = 0;
  let inString = false;
  for (let i = 0; i < text.length; i++) {
    const char = text[i]!;
    if (inString && char === '\\') i++;
    else if (char === '"') inString = !inString;
    else if (!inString && '{['.includes(char)) depth++;
    else if (!inString && '}]'.includes(char)) depth--;
  }
  return inString || depth > 0;
}
