import { answerReturn } from '#server/sign-on/requests.ts';

export const GET = (request: Request): Promise<Response> => answerReturn(request);
