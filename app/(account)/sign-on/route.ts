import { answerStart } from '#server/sign-on/requests.ts';

export const GET = (request: Request): Promise<Response> => answerStart(request);
