/** Parses a request by its operation's schemas. The front has already limited its size. */
import { z } from 'zod';
import type { Operation } from '#contract/api/operations.ts';
import { printable } from '#contract/text/sanitise.ts';
import { failure } from './handler.ts';

const nothing = z.strictObject({});

/** The path's parameters, the query and the body as one object, or else a failure. */
export async function readInput(operation: Operation, params: object, request: Request): Promise<object | Response> {
  const query = [...new URL(request.url).searchParams];
  if (new Map(query).size < query.length) return failure('invalid', 'Give each parameter of the query only once.');
  const body = operation.body ? await readJson(request) : {};
  if (body instanceof Response) return body;
  const parts = [
    ['path', operation.params, params],
    ['query', operation.query, Object.fromEntries(query)],
    ['body', operation.body, body],
  ] as const;
  const input = {};
  for (const [place, schema = nothing, given] of parts) {
    const { data, error } = schema.safeParse(given);
    if (error) return failure(place === 'path' ? 'not-found' : 'invalid', sentenceOf(place, error.issues[0]!));
    Object.assign(input, data);
  }
  return input;
}

const sentenceOf = (place: string, { path, message }: z.core.$ZodIssue): string =>
  printable(`Check ${path.length > 0 ? `“${path.join('.')}” in ` : ''}the ${place}. ${message}.`, 400);

async function readJson(request: Request): Promise<unknown> {
  if (!/^application\/json *(;|$)/i.test(request.headers.get('content-type') ?? ''))
    return failure('not-json', 'Send the body as JSON, with the header “Content-Type: application/json”.');
  try {
    // `request.json` would silently change a source that is in another encoding.
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(await request.arrayBuffer()));
  } catch {
    return failure('invalid', 'The body isn’t valid JSON in UTF-8.');
  }
}
