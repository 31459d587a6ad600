/** One route serves the whole API (contract/api/operations.ts), so a wrong path or method also gets its errors. */
import { answerApi } from '#server/entrances/api/answer.ts';

export const dynamic = 'force-dynamic';

export const GET = answerApi;
export const POST = answerApi;
export const PUT = answerApi;
export const PATCH = answerApi;
export const DELETE = answerApi;
export const OPTIONS = answerApi;
