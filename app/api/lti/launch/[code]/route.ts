import { advance } from '#server/entrances/lti/advance.ts';
import { seeOther } from '#server/requests/request/answers.ts';

export const GET = async (_: Request, { params }: { params: Promise<{ code: string }> }): Promise<Response> =>
  seeOther(await advance((await params).code));
