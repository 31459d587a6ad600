import { answerReturn } from '#server/people/sign-on/requests.ts';
import { selectFirstPage } from '#server/work/exam/due.ts';

export const GET = (request: Request): Promise<Response> => answerReturn(request, selectFirstPage);
