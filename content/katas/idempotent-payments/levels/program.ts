/** The right handler, from which each level's edits make a wrong one. */
export const program = `const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

export async function handlePayment(
  { headers, body },
  env,
) {
  const key = headers['idempotency-key'];
  if (!key) return answer(400, 'no key');
  const mine = {
    requestHash: env.hash(body),
    status: 'in_progress',
    response: null,
    createdAt: env.now(),
  };
  try {
    const res = await claim(env, key, mine);
    if (res) return res;
  } catch {
    return answer(503, 'try again');
  }
  const res = await charge(env, key, body);
  await save(env, key, res).catch(() => {});
  return res;
}

// Null means: go ahead and charge.
async function claim({ store }, key, mine) {
  const life = { ttlMs: DAY };
  if (await store.insert(key, mine, life))
    return null;
  const old = await store.get(key);
  if (!old) return answer(409, 'busy');
  if (old.requestHash !== mine.requestHash)
    return answer(422, 'key reused');
  if (old.response) return old.response;
  if (await takeOver(store, key, old, mine))
    return null;
  return answer(409, 'busy');
}

function takeOver(store, key, old, mine) {
  const { createdAt } = old;
  const age = mine.createdAt - createdAt;
  if (age <= 2 * MINUTE) return false;
  return store.update(key, mine, {
    createdAt,
  });
}

async function charge(env, key, body) {
  const { charges } = env;
  try {
    const { id } = await charges.create({
      amount: body.amount,
      currency: body.currency,
      cardToken: body.card_token,
      idempotencyKey: key,
    });
    return answer(201, 'paid', id);
  } catch (error) {
    if (error.code === 'CARD_DECLINED')
      return answer(402, 'declined');
    return answer(502, 'try again');
  }
}

function save({ store }, key, response) {
  if (response.status >= 500)
    return store.delete(key);
  return store.update(key, {
    status: 'completed',
    response,
  });
}

function answer(status, message, id) {
  return { status, body: { message, id } };
}
`;
