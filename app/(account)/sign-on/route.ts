import { answerStart } from '#server/people/sign-on/requests.ts';

export const GET = (request: Request): Promise<Response> => answerStart(request);
