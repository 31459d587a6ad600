import { takeChoice } from '#server/entrances/lti/deep-link.ts';

export const POST = async (_: Request, { params }: { params: Promise<{ code: string }> }): Promise<Response> =>
  Response.json(await takeChoice((await params).code));
