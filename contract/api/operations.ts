/** Everything that the API does. The site parses requests by this table, and writes the OpenAPI file from it. */
import { z } from 'zod';
import { languageSchema } from '../language/languages.ts';
import { apiRoot, type ErrorCode } from './errors.ts';
import { kataFolderSchema, kataReceiptSchema, kataTaskSchema, ownKataSchema } from './own-katas.ts';
import { pageQuery, pageSchema } from './paging.ts';
import { cohortSchema, exportFiles, gradebookSchema, kataSchema, meSchema, standingSchema } from './resources.ts';
import { listedSubmissionSchema, practiceSchema, receiptSchema, slugSchema, submissionSchema } from './submissions.ts';
import { type Scope, usualScopes } from './token.ts';

export interface Operation {
  method: 'GET' | 'POST';
  /** Below `apiRoot`. `params` has a field for each `{name}`. */
  path: string;
  summary: string;
  /** A token needs one of them. */
  scopes: readonly Scope[];
  params?: z.ZodObject;
  query?: z.ZodObject;
  body?: z.ZodObject;
  /** 200 if absent. */
  status?: 202;
  answer: z.ZodType | 'file';
  /** Beyond those that any request can get. */
  errors?: readonly ErrorCode[];
}

const uuid = '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}';
const pageById = pageQuery(new RegExp(`^${uuid}$`));
const id = z.uuid().toLowerCase();

export const operations = {
  getMe: { method: 'GET', path: '/me', summary: 'The token and its owner', scopes: usualScopes, answer: meSchema },
  listKatas: {
    method: 'GET',
    path: '/katas',
    summary: 'The katas, in the site’s order',
    scopes: usualScopes,
    query: pageQuery(/^[a-z0-9-]+$/),
    answer: pageSchema(kataSchema),
  },
  getKataTask: {
    method: 'GET',
    path: '/katas/{slug}/task',
    summary: 'The task, contract and starter of a kata that you may practise',
    scopes: usualScopes,
    params: z.object({ slug: practiceSchema.shape.kata }),
    query: z.strictObject({ language: languageSchema.optional().describe('Default: the kata’s first.') }),
    answer: kataTaskSchema,
    errors: ['not-found', 'locked', 'not-offered'],
  },
  getStanding: {
    method: 'GET',
    path: '/standing',
    summary: 'Your progress towards the completion standard',
    scopes: usualScopes,
    answer: standingSchema,
  },
  listCohorts: {
    method: 'GET',
    path: '/cohorts',
    summary: 'Your cohorts, or all of them for an operator',
    scopes: ['read', 'push'],
    query: pageById,
    answer: pageSchema(cohortSchema),
  },
  getGradebook: {
    method: 'GET',
    path: '/cohorts/{id}/gradebook',
    summary: 'The gradebook of a cohort that you manage',
    scopes: ['read'],
    params: z.object({ id }),
    query: pageById,
    answer: gradebookSchema,
    errors: ['not-found', 'archived'],
  },
  getExport: {
    method: 'GET',
    path: '/cohorts/{id}/export/{file}',
    summary: 'A whole file, as the cohort’s page exports it',
    scopes: ['read'],
    params: z.object({ id, file: z.enum(exportFiles) }),
    answer: 'file',
    errors: ['not-found', 'archived'],
  },
  pushKata: {
    method: 'POST',
    path: '/cohorts/{id}/katas',
    summary: 'Uploads a kata’s folder to a cohort that you lead, and has it checked',
    scopes: ['push'],
    params: z.object({ id }),
    body: kataFolderSchema,
    status: 202,
    answer: kataReceiptSchema,
    errors: ['not-allowed', 'not-found', 'archived', 'not-json', 'bad-folder'],
  },
  getOwnKata: {
    method: 'GET',
    path: '/cohorts/{id}/katas/{slug}',
    summary: 'A cohort’s own kata, with the check of its latest upload',
    scopes: ['read', 'push'],
    params: z.object({ id, slug: slugSchema }),
    answer: ownKataSchema,
    errors: ['not-found'],
  },
  listSubmissions: {
    method: 'GET',
    path: '/submissions',
    summary: 'One person’s submissions, newest first',
    scopes: usualScopes,
    query: pageQuery(new RegExp(`^\\d{1,13}_${uuid}$`)).extend({
      kata: slugSchema.optional(),
      account: id.optional().describe('A learner who shares their work with you. It needs the scope `read`.'),
    }),
    answer: pageSchema(listedSubmissionSchema),
    errors: ['not-found'],
  },
  submitPractice: {
    method: 'POST',
    path: '/submissions',
    summary: 'Submits code as practice',
    scopes: ['practise'],
    body: practiceSchema,
    status: 202,
    answer: receiptSchema,
    errors: ['not-found', 'attempt-open', 'locked', 'not-json', 'not-offered', 'key-reused', 'over-quota'],
  },
  getSubmission: {
    method: 'GET',
    path: '/submissions/{id}',
    summary: 'A submission with its source and verdict',
    scopes: usualScopes,
    params: z.object({ id }),
    answer: submissionSchema,
    errors: ['not-found'],
  },
} as const satisfies Record<string, Operation>;

export type OperationName = keyof typeof operations;

/** The only path that needs no token. */
export const descriptionPath = `${apiRoot}/openapi.json`;

/** The operations at a URL's path, one per method, each with the path's unparsed parameters. */
export const operationsAt = (pathname: string) =>
  Object.entries<Operation>(operations).flatMap(([name, operation]) => {
    const match = new RegExp(`^${apiRoot}${operation.path.replaceAll(/\{(\w+)\}/g, '(?<$1>[^/]+)')}$`).exec(pathname);
    return match === null ? [] : { name: name as OperationName, operation, params: { ...match.groups } };
  });
