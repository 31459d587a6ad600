/** What the one page that a platform may frame says. It is sealed, so that no link can put words on that page. */
import { z } from 'zod';
import { hourSeconds } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { asProblem } from '#domain/platform/problem.ts';
import type { Platform } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { seal, unseal } from '#server/requests/session/sealed.ts';

const noticeSchema = z.discriminatedUnion('kind', [
  /** `login` repeats the login in a tab. Without it, the page only takes an instructor's choice to the platform. */
  z.object({ kind: z.literal('frame'), frame: z.string(), login: z.string().optional() }),
  z.object({ kind: z.literal('registered') }),
  z.object({ kind: z.literal('refused'), message: z.string() }),
]);
export type Notice = z.infer<typeof noticeSchema>;

export const noticePath = async (notice: Notice): Promise<string> =>
  `/lti?notice=${await seal('lti notice', notice, hourSeconds)}`;

export const readNotice = (sealed: unknown): Promise<Notice | null> => unseal('lti notice', sealed, noticeSchema);

/** Tells the operator of a `PlatformProblem`, and returns the page that tells the person. `detail` is only logged. */
export async function refuse(platform: Platform | null, error: unknown, detail = ''): Promise<string> {
  const { message } = asProblem(error);
  console.warn(`lti: ${platform?.name ?? 'unknown platform'}: ${message} ${detail}`.trim());
  const data = { refusal: message, refusedAt: now() };
  if (platform) await database().platform.updateMany({ where: { id: platform.id }, data });
  return noticePath({ kind: 'refused', message });
}
