/** Writes the OpenAPI 3.1 file from the table of operations. */
import { z } from 'zod';
import { traceSchema } from '../verdict/trace.ts';
import { counterexampleSchema, verdictSchema, violationSchema } from '../verdict/verdict.ts';
import { apiRoot, type ErrorCode, errorSchema, errorStatuses } from './errors.ts';
import { type Operation, operations } from './operations.ts';
import * as ownKatas from './own-katas.ts';
import * as resources from './resources.ts';
import * as submissions from './submissions.ts';

/** Generated clients name their types after these. Every body and answer must be here. */
const components: Record<string, z.ZodType> = {
  Me: resources.meSchema,
  Kata: resources.kataSchema,
  KataPage: operations.listKatas.answer,
  KataTask: ownKatas.kataTaskSchema,
  Standing: resources.standingSchema,
  Cohort: resources.cohortSchema,
  CohortPage: operations.listCohorts.answer,
  GradebookRow: resources.gradebookRowSchema,
  GradebookPage: resources.gradebookSchema,
  ExportRows: resources.exportRowsSchema,
  KataFolder: ownKatas.kataFolderSchema,
  KataReceipt: ownKatas.kataReceiptSchema,
  OwnKata: ownKatas.ownKataSchema,
  Practice: submissions.practiceSchema,
  Receipt: submissions.receiptSchema,
  ListedSubmission: submissions.listedSubmissionSchema,
  SubmissionPage: operations.listSubmissions.answer,
  Submission: submissions.submissionSchema,
  Verdict: verdictSchema,
  Violation: violationSchema,
  Counterexample: counterexampleSchema,
  Trace: traceSchema,
  Error: errorSchema,
};

const everywhere = [
  'invalid',
  'unauthenticated',
  'wrong-scope',
  'in-exam',
  'too-large',
  'rate-limited',
  'unavailable',
] as const;

const options = {
  // As output, an object would forbid further fields, and a later release could add none.
  io: 'input',
  override({ jsonSchema }) {
    // The format says the same, and people can read it.
    if (jsonSchema.format !== undefined) delete jsonSchema.pattern;
  },
} satisfies z.core.ToJSONSchemaParams;

const uri = (name: string): string => `#/components/schemas/${name}`;

/** `site` is the site's address, without a trailing slash. */
export function openApiFile(site: string) {
  const paths: Record<string, Record<string, ReturnType<typeof describe>>> = {};
  for (const [name, operation] of Object.entries<Operation>(operations))
    (paths[operation.path] ??= {})[operation.method.toLowerCase()] = describe(name, operation);
  const token = { type: 'http', scheme: 'bearer', description: 'A personal token, from Settings.' };
  return {
    openapi: '3.1.0',
    info: { title: 'Quorum Dojo', version: '1' },
    servers: [{ url: site + apiRoot }],
    paths,
    components: { securitySchemes: { token }, schemas: componentSchemas() },
  };
}

function describe(operationId: string, operation: Operation) {
  const { summary, scopes, params, query, body, status = 200, answer, errors = [] } = operation;
  return {
    operationId,
    summary,
    security: scopes.map((scope) => ({ token: [scope] })),
    parameters: [...parameters('path', params), ...parameters('query', query)],
    ...(body && { requestBody: { required: true, content: asJson(body) } }),
    responses: {
      [status]: { description: summary, content: answer === 'file' ? asFile() : asJson(answer) },
      ...errorResponses([...everywhere, ...errors]),
    },
  };
}

function parameters(place: 'path' | 'query', fields: z.ZodObject = z.object()) {
  const { properties = {}, required = [] } = z.toJSONSchema(fields, options);
  return Object.entries(properties).map(([name, property]) => {
    const { description, ...schema } = property as z.core.JSONSchema.JSONSchema;
    return { name, in: place, required: required.includes(name), description, schema };
  });
}

function errorResponses(codes: readonly ErrorCode[]) {
  const headers = { 'Retry-After': { description: 'Seconds to wait.', schema: { type: 'integer' } } };
  return Object.fromEntries(
    [...Map.groupBy(codes, (code) => errorStatuses[code])].map(([status, some]) => {
      const description = some.map((code) => `\`${code}\``).join(' or ');
      return [status, { description, ...([429, 503].includes(status) && { headers }), content: asJson(errorSchema) }];
    }),
  );
}

function asJson(schema: z.ZodType) {
  const name = Object.keys(components).find((key) => components[key] === schema);
  if (name === undefined) throw new RangeError('A schema is missing from `components`.');
  return { 'application/json': { schema: { $ref: uri(name) } } };
}

const asFile = () => ({
  ...asJson(resources.exportRowsSchema),
  'text/csv': {},
  'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet': {},
});

function componentSchemas(): Record<string, object> {
  const registry = z.registry<{ id: string }>();
  for (const [id, schema] of Object.entries(components)) registry.add(schema, { id });
  // Zod gathers unnamed recursive schemas under `__shared`. Ours are all `z.json()`, which an empty schema describes.
  const { __shared: _, ...named } = z.toJSONSchema(registry, { ...options, uri }).schemas;
  const isNeedless = (key: string, value: unknown): boolean =>
    key === '$id' || key === '$schema' || (key === '$ref' && String(value).startsWith(uri('__shared')));
  return JSON.parse(JSON.stringify(named, (key, value) => (isNeedless(key, value) ? undefined : value)));
}
