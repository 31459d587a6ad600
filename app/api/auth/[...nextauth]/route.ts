import NextAuth from 'next-auth/next';
import type { NextRequest } from 'next/server';
import { authOptions } from '#server/people/account/auth-options.ts';
import { tellSession } from '#server/requests/session/session.ts';

type Context = { params: Promise<{ nextauth: string[] }> };

/** The options are read per request, because no settings exist at build time. */
async function handler(request: NextRequest, context: Context): Promise<Response> {
  if ((await context.params).nextauth[0] === 'session')
    return Response.json(await tellSession(), { headers: { 'Cache-Control': 'private, no-cache, no-store' } });
  return NextAuth(request, context, authOptions());
}

export { handler as GET, handler as POST };
