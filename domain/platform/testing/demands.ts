/** What a stand-in demands of a tool's messages: all that Moodle does, and what Moodle forgets. Each check throws. */
import { createLocalJWKSet, type JSONWebKeySet, jwtVerify } from 'jose';
import { z } from 'zod';

export const ims = 'https://purl.imsglobal.org/spec';
const tool = `${ims}/lti-tool-configuration` as const;

export const registrationSchema = z
  .object({
    application_type: z.literal('web'),
    client_name: z.string(),
    response_types: z.tuple([z.literal('id_token')]),
    grant_types: z.array(z.enum(['implicit', 'client_credentials'])).length(2),
    token_endpoint_auth_method: z.literal('private_key_jwt'),
    initiate_login_uri: z.url(),
    redirect_uris: z.array(z.url()).min(1),
    jwks_uri: z.url(),
    scope: z.string(),
    [tool]: z.object({
      domain: z.string(),
      target_link_uri: z.url(),
      claims: z.array(z.string()),
      custom_parameters: z.object({ context_id_history: z.literal('$Context.id.history') }).catchall(z.string()),
      messages: z.tuple([z.object({ type: z.literal('LtiDeepLinkingRequest'), placements: z.array(z.string()) })]),
    }),
  })
  .refine(({ [tool]: { domain, target_link_uri } }) => new URL(target_link_uri).host === domain);
export type Registration = z.infer<typeof registrationSchema>;

export interface Expected {
  issuer: string;
  clientId: string;
  audience: string;
  tool: Pick<Registration, 'redirect_uris' | 'scope'>;
  keys: () => Promise<JSONWebKeySet>;
  nowMs: number;
  /** The hints, ids and nonces that have been used. */
  used: Set<string>;
}

const once = ({ used }: Expected) => z.string().refine((id) => !used.has(id) && used.add(id));

export const checkLogin = (query: unknown, sub: string, expected: Expected) =>
  z
    .object({
      scope: z.literal('openid'),
      response_type: z.literal('id_token'),
      response_mode: z.literal('form_post'),
      prompt: z.literal('none'),
      client_id: z.literal(expected.clientId),
      redirect_uri: z.enum(expected.tool.redirect_uris),
      login_hint: z.literal(sub),
      lti_message_hint: once(expected),
      nonce: once(expected),
      state: z.string().min(16),
    })
    .parse(query);

async function readSigned(token: string, audience: string, expected: Expected): Promise<unknown> {
  const { payload, protectedHeader } = await jwtVerify(token, createLocalJWKSet(await expected.keys()), {
    algorithms: ['RS256'],
    typ: 'JWT',
    issuer: expected.clientId,
    audience,
    requiredClaims: ['exp'],
    maxTokenAge: 300,
    currentDate: new Date(expected.nowMs),
  });
  z.string().parse(protectedHeader.kid);
  return payload;
}

/** Returns the scopes. */
export async function checkTokenRequest(form: unknown, expected: Expected): Promise<string[]> {
  const { client_assertion, scope } = z
    .object({
      grant_type: z.literal('client_credentials'),
      client_assertion_type: z.literal('urn:ietf:params:oauth:client-assertion-type:jwt-bearer'),
      client_assertion: z.string(),
      scope: z.string(),
    })
    .parse(form);
  const claims = await readSigned(client_assertion, expected.audience, expected);
  z.object({ sub: z.literal(expected.clientId), jti: once(expected) }).parse(claims);
  return z.array(z.enum(expected.tool.scope.split(' '))).parse(scope.split(' '));
}

const itemSchema = z.looseObject({
  type: z.literal('ltiResourceLink'),
  title: z.string().regex(/^[^<>]+$/),
  custom: z.record(z.string(), z.string()),
  lineItem: z.looseObject({ scoreMaximum: z.number().positive(), resourceId: z.string() }).optional(),
});
export type Item = z.infer<typeof itemSchema>;

export async function checkDeepLink(token: string, data: string, expected: Expected): Promise<Item[]> {
  const items = `${ims}/lti-dl/claim/content_items` as const;
  const claims = await readSigned(token, expected.issuer, expected);
  z.object({
    nonce: once(expected),
    // Blackboard's documentation asks for it.
    sub: z.string(),
    [`${ims}/lti/claim/version`]: z.literal('1.3.0'),
    [`${ims}/lti/claim/message_type`]: z.literal('LtiDeepLinkingResponse'),
    [`${ims}/lti/claim/deployment_id`]: z.literal('1'),
    [`${ims}/lti-dl/claim/data`]: z.literal(data),
  }).parse(claims);
  return z.object({ [items]: z.array(itemSchema).min(1) }).parse(claims)[items];
}
