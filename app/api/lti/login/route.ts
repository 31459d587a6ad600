import { logIn } from '#server/entrances/lti/login.ts';
import { seeOther } from '#server/requests/request/answers.ts';

export const GET = (request: Request): Promise<Response> => logIn(request).then(seeOther);
export const POST = GET;
