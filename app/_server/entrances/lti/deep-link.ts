/** LTI Deep Linking. An instructor chooses in a tab of ours, but the platform wants the answer in its own frame. */
import { randomUUID } from 'node:crypto';
import { SignJWT } from 'jose';
import { now } from '#domain/clock.ts';
import type { AssignmentLink } from '#domain/platform/links.ts';
import { clockToleranceSeconds, spec } from '#domain/platform/lti.ts';
import { readSiteKey } from '#domain/platform/site-key.ts';
import { isUuid } from '#domain/uuid.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { ltiUrl } from '#server/people/platform/addresses.ts';
import type { Launch } from './launches.ts';
import { claim, type Message } from './message.ts';
import { noticePath } from './notice.ts';

function itemOf({ key, title: given, points }: AssignmentLink): Prisma.JsonObject {
  // Moodle shows a title as HTML once, and then cuts it off at a `<`.
  const title = given.replaceAll('<', '‹').replaceAll('>', '›');
  return {
    type: 'ltiResourceLink',
    title,
    url: ltiUrl('launch'),
    custom: { assignment: key },
    window: { targetName: '_blank' },
    ...(points > 0 && { lineItem: { label: title, resourceId: key, scoreMaximum: points } }),
  };
}

/** Leaves the choice for the frame. If there is none, it returns the page that takes the frame's place. */
export async function keepChoice(launch: Launch, links: AssignmentLink[]): Promise<string | null> {
  const frame = launch.frame ?? randomUUID();
  await database().launch.update({ where: { id: launch.id }, data: { frame, chosen: links.map(itemOf) } });
  return launch.frame ? null : noticePath({ kind: 'frame', frame });
}

/** `over`: the launch asks for no links. */
export type FrameNews = { kind: 'unopened' | 'waiting' | 'over' } | { kind: 'chosen'; url: string; token: string };

/** Hands a choice out once, because a platform would add its links again. Null until the launch arrives. */
export async function takeChoice(frame: string): Promise<FrameNews | null> {
  const launch =
    isUuid(frame) && (await database().launch.findFirst({ where: { frame }, include: { platform: true } }));
  if (!launch) return null;
  const { choosing, deployment } = launch.message as Message;
  if (choosing === null) return { kind: 'over' };
  if (launch.chosen === null) return { kind: 'waiting' };
  await database().launch.update({ where: { id: launch.id }, data: { chosen: Prisma.DbNull } });
  const { key, kid } = await readSiteKey(database());
  const iat = Math.floor(now().getTime() / 1000) - clockToleranceSeconds;
  const answer = new SignJWT({
    iss: launch.platform.clientId!,
    // Only Blackboard asks for this.
    sub: launch.platform.clientId!,
    aud: launch.platform.issuer,
    iat,
    exp: iat + 300,
    jti: randomUUID(),
    nonce: randomUUID(),
    [claim('version')]: '1.3.0',
    [claim('message_type')]: 'LtiDeepLinkingResponse',
    [claim('deployment_id')]: deployment,
    [`${spec}/lti-dl/claim/content_items`]: launch.chosen,
    [`${spec}/lti-dl/claim/data`]: choosing.data ?? undefined,
  });
  const token = await answer.setProtectedHeader({ alg: 'RS256', typ: 'JWT', kid }).sign(key);
  return { kind: 'chosen', url: choosing.deep_link_return_url, token };
}
