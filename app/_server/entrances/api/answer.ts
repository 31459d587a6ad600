/** Answers every request under /api/v1: find → token → limit → scope → parse → handle. It never reads a cookie. */
import { openApiFile } from '#contract/api/openapi.ts';
import { descriptionPath, type OperationName, operationsAt } from '#contract/api/operations.ts';
import { bearerOf } from '#server/people/token/bearer.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { json } from '#server/requests/request/answers.ts';
import { publicUrl } from '#server/settings.ts';
import { getExport, getGradebook, listCohorts } from './cohorts.ts';
import { failure, failureOfLimit, type Handler, tryLater } from './handler.ts';
import { getKataTask } from './kata-task.ts';
import { getOwnKata, pushKata } from './own-katas.ts';
import { getMe, getStanding, listKatas } from './own.ts';
import { submitPractice } from './practice.ts';
import { readInput } from './read-input.ts';
import { getSubmission, listSubmissions } from './submissions.ts';

const handlers: { [Name in OperationName]: Handler<Name> } = {
  getMe,
  listKatas,
  getKataTask,
  getStanding,
  listCohorts,
  getGradebook,
  getExport,
  pushKata,
  getOwnKata,
  listSubmissions,
  submitPractice,
  getSubmission,
};

let description: object | undefined;

/** Never rejects: our own failures are 503. */
export async function answerApi(request: Request): Promise<Response> {
  const { pathname } = new URL(request.url);
  const method = request.method === 'HEAD' ? 'GET' : request.method;
  if (pathname === descriptionPath)
    return method === 'GET' ? json(200, (description ??= openApiFile(publicUrl()))) : wrongMethod(['GET']);
  const here = operationsAt(pathname);
  if (here.length === 0) return failure('not-found', `The API has no such path. ${descriptionPath} lists them all.`);
  const found = here.find(({ operation }) => operation.method === method);
  if (found === undefined) return wrongMethod(here.map(({ operation }) => operation.method));
  return perform(found, request).catch((error: unknown) => {
    console.error(`api: ${found.name} failed:`, error);
    return tryLater('unavailable', 'The server couldn’t answer.', 5000);
  });
}

const wrongMethod = (methods: string[]): Response =>
  failure('wrong-method', `Use ${methods.join(' or ')} at this path.`, { Allow: [...methods, 'HEAD'].join(', ') });

type Found = ReturnType<typeof operationsAt>[number];

async function perform({ name, operation, params }: Found, request: Request): Promise<Response> {
  const { scopes, answer, status = 200 } = operation;
  const bearer = await bearerOf(request.headers.get('authorization'));
  if (bearer.kind === 'refused') return failure('unauthenticated', bearer.message, { 'WWW-Authenticate': 'Bearer' });
  if (bearer.kind === 'in-exam')
    return failure('in-exam', 'You’re sitting an exam. Your tokens will work again when it ends.');
  const tooMany = await failureOfLimit(limits.apiRequests, bearer.actor.id, 'requests');
  if (tooMany !== null) return tooMany;
  if (!scopes.includes(bearer.token.scope))
    return failure('wrong-scope', `This needs a token with the scope “${scopes[0]}”. Create one in Settings.`);
  const input = await readInput(operation, params, request);
  if (input instanceof Response) return input;
  const result = await handlers[name](bearer as never, input as never);
  if (result instanceof Response || answer === 'file') return result as Response;
  // Parsing drops the fields that the schema does not name, so a page's query cannot leak one.
  return json(status, answer.parse(result) as object);
}
