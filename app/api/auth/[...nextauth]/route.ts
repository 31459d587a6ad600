import { examAheadHeader } from '#contract/exam/due.ts';
import { hasExamAhead } from '#server/work/exam/way-to-exam.ts';
import NextAuth from 'next-auth/next';
import type { NextRequest } from 'next/server';
import { authOptions } from '#server/people/account/auth-options.ts';
import { tellSession } from '#server/requests/session/session.ts';

type Context = { params: Promise<{ nextauth: string[] }> };

/** The options are read per request, because no settings exist at build time. */
async function handler(request: NextRequest, context: Context): Promise<Response> {
  if ((await context.params).nextauth[0] === 'session')
    return Response.json(await tellSession(), { headers: { 'Cache-Control': 'private, no-cache, no-store' } });
  let signedIn: string | undefined;
  const options = authOptions((accountId) => (signedIn = accountId));
  const response: Response = await NextAuth(request, context, options);
  if (signedIn !== undefined && (await hasExamAhead(signedIn))) response.headers.set(examAheadHeader, '1');
  return response;
}

export { handler as GET, handler as POST };
