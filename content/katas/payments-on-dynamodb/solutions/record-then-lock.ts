// Records the body first, and then locks the same item with a second update. Only that lock is a claim.
import type { Condition, Environment, ErrorName, Item, Request, Response } from './payments-on-dynamodb';

/** A day, and a minute for the record to reach the table. */
const lifeSeconds = 86_400 + 60;
const lockMs = 120_000;

export async function handlePayment(request: Request, environment: Environment): Promise<Response> {
  const key = request.headers['idempotency-key'];
  if (!key) return refusal(400, 'Idempotency-Key is missing');
  const fingerprint = environment.hash(request.body);
  const owner = environment.uuid();
  const attempt = () => lock(environment, key, fingerprint, owner);
  try {
    const known = answerFrom(await record(environment, key, fingerprint), fingerprint);
    if (known) return known;
    // A lock whose answer was lost may have been written, and a second attempt finds out.
    const item = await attempt().catch(attempt);
    if (item?.owner !== owner) return answerFrom(item, fingerprint) ?? refusal(409, 'The payment is in progress');
  } catch {
    return refusal(503, 'The table is unavailable');
  }

  const response = await charge(environment, key, request);
  await settle(environment, key, owner, response).catch(() => {});
  return response;
}

/** Binds a free key to this body. Returns the item that was in the way, if any. */
function record({ table, now }: Environment, key: string, fingerprint: string): Promise<Item | undefined> {
  const seconds = Math.floor(now() / 1000);
  const free: Condition = { or: [{ attributeNotExists: 'pk' }, { attribute: 'expiresAt', is: '<=', value: seconds }] };
  const item = { pk: key, fingerprint, expiresAt: seconds + lifeSeconds };
  return table.putItem(item, { condition: free }).then(() => undefined, itemFrom);
}

/** Returns the key's item, whose owner may charge. */
function lock({ table, now }: Environment, key: string, fingerprint: string, owner: string): Promise<Item | undefined> {
  const sameBody: Condition = { attribute: 'fingerprint', is: '=', value: fingerprint };
  const abandoned: Condition = { attribute: 'since', is: '<', value: now() - lockMs };
  const unlocked: Condition = { or: [{ attributeNotExists: 'owner' }, abandoned] };
  const condition = { and: [sameBody, { attributeNotExists: 'response' }, unlocked] };
  return table.updateItem(key, { set: { owner, since: now() } }, { condition }).catch(itemFrom);
}

/** The item that failed a condition. Throws any other error again. */
function itemFrom(error: { name: ErrorName; item?: Item }): Item | undefined {
  if (error.name !== 'ConditionalCheckFailedException') throw error;
  return error.item;
}

function answerFrom(item: Item | undefined, fingerprint: string): Response | undefined {
  if (item && item.fingerprint !== fingerprint) return refusal(422, 'The key was used with another body');
  return item?.response ? (JSON.parse(String(item.response)) as Response) : undefined;
}

/** After a transient failure the record stays, so unlocking is enough to let a retry through. */
async function settle({ table }: Environment, key: string, owner: string, response: Response): Promise<void> {
  const condition: Condition = { attribute: 'owner', is: '=', value: owner };
  if (isFinal(response)) await table.updateItem(key, { set: { response: JSON.stringify(response) } }, { condition });
  else if (response.status === 422) await table.deleteItem(key, { condition });
  else await table.updateItem(key, { remove: ['owner', 'since'] }, { condition });
}

const statuses: Record<string, number> = { CARD_DECLINED: 402, KEY_REUSED: 422, CHARGE_TIMEOUT: 504 };

async function charge({ charges }: Environment, key: string, { body }: Request): Promise<Response> {
  const { amount, currency, card_token: cardToken } = body;
  try {
    const { id } = await charges.create({ amount, currency, cardToken, idempotencyKey: key });
    return { status: 201, body: { id } };
  } catch (error) {
    const { code } = error as { code: string };
    return refusal(statuses[code] ?? 503, code);
  }
}

const refusal = (status: number, error: string): Response => ({ status, body: { error } });
const isFinal = ({ status }: Response): boolean => status === 201 || status === 402;
