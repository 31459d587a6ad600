/** The key with which the site signs its messages to all platforms. It is in the database, so backups keep it. */
import { calculateJwkThumbprint, exportJWK, generateKeyPair, importJWK, type CryptoKey, type JWK } from 'jose';
import type { PrismaClient } from '#prisma/generated/client.ts';

const name = 'lti';
const alg = 'RS256';

/** The first caller creates it. */
export async function readSiteKey({ secret }: PrismaClient): Promise<{ key: CryptoKey; kid: string; published: JWK }> {
  if ((await secret.count({ where: { name } })) === 0) {
    const { privateKey } = await generateKeyPair(alg, { extractable: true });
    const value = Buffer.from(JSON.stringify(await exportJWK(privateKey)));
    await secret.createMany({ data: { name, value }, skipDuplicates: true });
  }
  const { value } = await secret.findUniqueOrThrow({ where: { name } });
  const jwk = JSON.parse(new TextDecoder().decode(value)) as JWK & { kty: 'RSA' };
  const kid = await calculateJwkThumbprint(jwk);
  const published = { kty: jwk.kty, n: jwk.n, e: jwk.e, kid, alg, use: 'sig' };
  return { key: (await importJWK(jwk, alg)) as CryptoKey, kid, published };
}
