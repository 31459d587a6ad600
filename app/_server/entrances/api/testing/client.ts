/** Calls the API as a program would. Every answer must fit the OpenAPI file. */
import { openApiFile } from '#contract/api/openapi.ts';
import { fitTo } from '#contract/api/testing/fit.ts';
import type { Scope } from '#contract/api/token.ts';
import { database } from '#server/database.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import { answerApi } from '../answer.ts';

const fit = fitTo(JSON.stringify(openApiFile('')));

export const practice = { kata: 'logical-clocks', language: 'typescript', source: 'export class Process {}' };

export async function clientOf(owner: { id: string }, scope: Scope) {
  const token = await someToken(database(), owner, scope);

  /** `said` is the status and any error's code, such as `409 locked`. */
  async function ask(path: string, init: RequestInit & { headers?: Record<string, string> } = {}) {
    const sent = { authorization: `Bearer ${token}`, 'content-type': 'application/json', ...init.headers };
    const request = new Request(`http://dojo.test/api/v1${path}`, { ...init, headers: sent });
    const response = await answerApi(request);
    const { method, url } = request;
    const { status, headers } = response;
    const body = fit({ method, url, status, type: headers.get('content-type')!, text: await response.text() });
    return { said: `${status} ${body.error?.code ?? ''}`.trim(), body, headers };
  }

  return {
    token,
    ask,
    said: async (path: string) => (await ask(path)).said,
    submit: (over: object = {}) =>
      ask('/submissions', { method: 'POST', body: JSON.stringify({ ...practice, ...over }) }),
    /** A whole list, two items at a time. `meanwhile` runs between the pages. */
    async all(path: string, meanwhile?: () => Promise<unknown>) {
      const items = [];
      for (let cursor = ''; ; await meanwhile?.()) {
        const { body } = await ask(`${path}?limit=2${cursor}`);
        items.push(...body.items);
        if (body.next === null) return items;
        cursor = `&cursor=${body.next}`;
      }
    },
  };
}
