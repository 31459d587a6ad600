import { register } from '#server/entrances/lti/registration.ts';
import { seeOther } from '#server/requests/request/answers.ts';

export const GET = async (request: Request, { params }: { params: Promise<{ code: string }> }): Promise<Response> =>
  seeOther(await register((await params).code, request));
