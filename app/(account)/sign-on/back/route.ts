import { answerReturn } from '#server/people/sign-on/requests.ts';

export const GET = (request: Request): Promise<Response> => answerReturn(request);
