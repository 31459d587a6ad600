// One SET claims the key or reads it. It withdraws an uncertain claim, releases, and never takes over.

const dayMs = 86_400_000;

export async function handlePayment(request, { redis, charges, hash, uuid }) {
  const key = request.headers['idempotency-key'];
  if (!key) return refusal(400, 'Idempotency-Key is missing');
  const fingerprint = hash(request.body);
  // The owner makes the value unique, so IFEQ never matches another request's claim.
  const claim = JSON.stringify({ fingerprint, owner: uuid() });
  const release = () => redis.delex(key, { IFEQ: claim }).catch(() => {});

  try {
    const found = await redis.set(key, claim, { NX: true, GET: true, PX: dayMs });
    // A real client may resend the write, which then finds its own claim.
    if (found !== null && found !== claim) return answerFrom(JSON.parse(found), fingerprint);
  } catch {
    await release(); // The claim may have been written.
    return refusal(503, 'Redis is unavailable');
  }

  const response = await charge(charges, key, request.body);
  const completed = JSON.stringify({ fingerprint, response });
  if (response.status >= 500) await release();
  else await redis.set(key, completed, { IFEQ: claim, KEEPTTL: true }).catch(() => {});
  return response;
}

function answerFrom(entry, fingerprint) {
  if (entry.fingerprint !== fingerprint) return refusal(422, 'The key was used with another body');
  return entry.response ?? refusal(409, 'The payment is in progress');
}

async function charge(charges, key, { amount, currency, card_token: cardToken }) {
  try {
    const { id } = await charges.create({ amount, currency, cardToken, idempotencyKey: key });
    return { status: 201, body: { id } };
  } catch ({ code }) {
    return refusal(code === 'CARD_DECLINED' ? 402 : 502, code);
  }
}

const refusal = (status, error) => ({ status, body: { error } });
