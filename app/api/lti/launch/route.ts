import { receiveToken } from '#server/entrances/lti/login.ts';
import { seeOther } from '#server/requests/request/answers.ts';

export const POST = (request: Request): Promise<Response> => receiveToken(request).then(seeOther);
