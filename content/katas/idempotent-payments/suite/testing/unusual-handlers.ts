/**
 * Correct handlers that are built in unexpected ways, by description. They use the helpers that suite.test.ts puts
 * before them.
 */
export const unusualHandlers: Record<string, string> = {
  'tries a store that fails three times': `
    async function again(call, sleep) {
      for (let left = 3; ; left--) try { return await call(); } catch (error) { if (left === 0 || error.code !== 'STORE_UNAVAILABLE') throw error; await sleep(200); }
    }
    export async function handlePayment(request, environment) {
      const { store, charges, sleep } = environment;
      const key = request.headers['idempotency-key'];
      if (!key) return no(400);
      const claim = claimOf(request, environment);
      try {
        if (!(await again(() => store.insert(key, claim, { ttlMs: day }), sleep))) {
          const found = await again(() => store.get(key), sleep);
          if (found?.requestHash === claim.requestHash) return found.response ?? no(409);
          return no(found ? 422 : 409);
        }
      } catch { return no(503); }
      const response = await charges.create(order(request, key)).then(({ id }) => ({ status: 201, body: { id } }), (error) => no(statusOf(error)));
      await again(() => store.update(key, { status: 'completed', response }), sleep).catch(() => {});
      return response;
    }`,
  'answers 503 where the answer could not be saved': `
    export const handlePayment = async (request, environment) => {
      const { store, charges } = environment;
      const key = request.headers['idempotency-key'];
      if (!key) return no(400);
      const claim = claimOf(request, environment);
      try {
        if (await store.insert(key, claim, { ttlMs: day })) {
          let response;
          try { response = { status: 201, body: await charges.create(order(request, key)) }; } catch (error) { response = no(statusOf(error)); }
          await store.update(key, { status: 'completed', response }, { createdAt: claim.createdAt });
          return response;
        }
        const found = await store.get(key);
        if (found && found.requestHash !== claim.requestHash) return no(422);
        return found?.response ?? no(409);
      } catch { return no(503); }
    };`,
  'is a class, and waits five seconds before it says 409': `
    class Payment {
      constructor(request, environment) { Object.assign(this, { request, environment, key: request.headers['idempotency-key'] }); }
      get claim() { return (this.made ??= claimOf(this.request, this.environment)); }
      async replay(left) {
        const found = await this.environment.store.get(this.key);
        if (found && found.requestHash !== this.claim.requestHash) return no(422);
        if (found?.status === 'completed') return found.response;
        if (left === 0) return no(409);
        await this.environment.sleep(100);
        return this.replay(left - 1);
      }
      async handle() {
        const { store, charges } = this.environment;
        if (!this.key) return no(400);
        if (!(await store.insert(this.key, this.claim, { ttlMs: day }))) return this.replay(50);
        const response = await charges.create(order(this.request, 'pay/' + this.key)).then((body) => ({ status: 201, body }), (error) => no(statusOf(error)));
        const saved = response.status > 402 ? store.delete(this.key) : store.update(this.key, { status: 'completed', response });
        return saved.then(() => response, () => response);
      }
    }
    export const handlePayment = (request, environment) => new Payment(request, environment).handle().catch(() => no(503));`,
  'is chained of then, without async, and settles after some hops': `
    export function handlePayment(request, environment) {
      const key = request.headers['idempotency-key'];
      if (!key) return Promise.resolve(no(400));
      const claim = claimOf(request, environment);
      const hop = (value) => Promise.resolve(value).then((same) => Promise.all([same, null])).then(([same]) => same).finally(() => null);
      return environment.store.insert(key, claim, { ttlMs: day }).then(hop)
        .then((mine) => mine
          ? environment.charges.create(order(request, key)).then(({ id }) => ({ status: 201, body: { id } })).catch((error) => no(statusOf(error)))
              .then(hop)
              .then((response) => environment.store.update(key, { status: 'completed', response }).catch(() => null).then(() => response))
          : environment.store.get(key).then(hop).then((found) => {
              if (found && found.requestHash !== claim.requestHash) return no(422);
              return found && found.response ? found.response : no(409);
            }))
        .catch(() => no(503));
    }`,
  'takes over, loses its claim gracefully, and repeats what the other one stored': `
    export async function handlePayment(request, environment) {
      const key = request.headers['idempotency-key'];
      if (!key) return no(400);
      let charged;
      try { return await attempt(request, environment, key, (response) => (charged = response)); } catch { return charged ?? no(503); }
    }
    async function attempt(request, environment, key, note) {
      const { store, charges, now } = environment;
      const claim = claimOf(request, environment);
      if (!(await store.insert(key, claim, { ttlMs: day }))) {
        const found = await store.get(key);
        if (!found) return attempt(request, environment, key, note);
        if (found.requestHash !== claim.requestHash) return no(422);
        if (found.status === 'completed') return found.response;
        if (now() - found.createdAt <= 120_000) return no(409);
        claim.createdAt = now();
        if (!(await store.update(key, { createdAt: claim.createdAt }, { createdAt: found.createdAt }))) return no(409);
      }
      const response = await charges.create(order(request, key)).then((body) => ({ status: 200, body }), (error) => no(statusOf(error)));
      note(response);
      if (await store.update(key, { status: 'completed', response }, { createdAt: claim.createdAt })) return response;
      const other = await store.get(key);
      return other?.response ?? response;
    }`,
  'goes on saving in the background when the store was away after the charge': `
    export async function handlePayment(request, environment) {
      const { store, sleep } = environment;
      const key = request.headers['idempotency-key'];
      if (!key) return no(400);
      const claim = claimOf(request, environment);
      const mine = await store.insert(key, claim, { ttlMs: day }).catch(() => null);
      if (mine === null) return no(503);
      if (!mine) return replay(key, claim, store).catch(() => no(503));
      const response = await environment.charges.create(order(request, key)).then((body) => ({ status: 201, body }), (error) => no(statusOf(error)));
      const save = () => store.update(key, { status: 'completed', response });
      const insist = (left) => sleep(1_000).then(save).catch(() => left > 0 && insist(left - 1));
      await save().catch(() => void insist(20));
      return response;
    }
    async function replay(key, claim, store) {
      const found = await store.get(key);
      if (found && found.requestHash !== claim.requestHash) return no(422);
      return found?.response ?? no(409);
    }`,
  'keeps a lock and the result in two records, and gives the store five seconds to take the result': `
    export async function handlePayment(request, environment) {
      const { store, sleep } = environment;
      const key = request.headers['idempotency-key'];
      if (!key) return no(400);
      const claim = claimOf(request, environment);
      try {
        if (!(await store.insert('lock/' + key, claim, { ttlMs: day }))) {
          const lock = await store.get('lock/' + key);
          if (lock && lock.requestHash !== claim.requestHash) return no(422);
          return (await store.get('result/' + key))?.response ?? no(409);
        }
      } catch { return no(503); }
      const response = await environment.charges.create(order(request, key)).then((body) => ({ status: 201, body }), (error) => no(statusOf(error)));
      const saved = store.insert('result/' + key, { ...claim, status: 'completed', response }, { ttlMs: day });
      await Promise.race([saved.catch(() => false), sleep(5_000)]);
      return response;
    }`,
  'renews its claim while it charges': `
    export async function handlePayment(request, environment) {
      const { store, sleep, now } = environment;
      const key = request.headers['idempotency-key'];
      if (!key) return no(400);
      const claim = claimOf(request, environment);
      let charging = true;
      const renew = () => sleep(10_000).then(() => charging && store.update(key, { createdAt: now() }).then(renew));
      try {
        if (!(await store.insert(key, claim, { ttlMs: day }))) {
          const found = await store.get(key);
          if (found && found.requestHash !== claim.requestHash) return no(422);
          return found?.response ?? no(409);
        }
      } catch { return no(503); }
      renew().catch(() => {});
      const response = await environment.charges.create(order(request, key)).then((body) => ({ status: 201, body }), (error) => no(statusOf(error)));
      charging = false;
      await store.update(key, { status: 'completed', response }).catch(() => {});
      return response;
    }`,
  'does not promise anything where nothing has to be waited for': `
    export function handlePayment(request, environment) {
      if (!request.headers['idempotency-key']) return no(400);
      return pay(request, environment);
    }
    async function pay(request, environment) {
      const { store, charges } = environment;
      const key = request.headers['idempotency-key'];
      const claim = claimOf(request, environment);
      const mine = await store.insert(key, claim, { ttlMs: day }).catch(() => null);
      if (mine === null) return no(503);
      if (!mine) {
        const found = await store.get(key).catch(() => undefined);
        if (found === undefined) return no(503);
        return found?.requestHash !== claim.requestHash && found ? no(422) : found?.response ?? no(409);
      }
      delete request.body.extra;
      request.body.note = 'mine to change';
      const response = await charges.create(order(request, key)).then((body) => ({ status: 201, body }), (error) => no(statusOf(error)));
      const saved = store.update(key, { status: 'completed', response }).catch(() => {});
      await environment.sleep(50);
      await saved;
      return response;
    }`,
};
