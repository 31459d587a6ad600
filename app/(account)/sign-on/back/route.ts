import { answerReturn } from '#server/people/sign-on/requests.ts';
import { selectFirstPage } from '#server/work/exam/way-to-exam.ts';

export const GET = (request: Request): Promise<Response> => answerReturn(request, selectFirstPage);
