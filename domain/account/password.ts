/**
 * Argon2id with the parameters of OWASP's password storage cheat sheet: 19 MiB, two passes, one lane. It takes about 20
 * ms.
 */
import { hash, verify } from '@node-rs/argon2';

/** Argon2id is the library's default. Its enum of algorithms does not exist at run time. */
const options = { memoryCost: 19_456, timeCost: 2, parallelism: 1 };

/** In PHC format, which carries its own parameters and salt. */
export const hashPassword = (password: string): Promise<string> => hash(password, options);

let dummyHash: Promise<string> | undefined;

/**
 * Checks a password against its hash. For an unknown account, pass null: it takes the same time and always fails, so
 * timing does not reveal which emails have accounts.
 */
export async function verifyPassword(passwordHash: string | null, password: string): Promise<boolean> {
  dummyHash ??= hashPassword('no account has this password');
  const matches = await verify(passwordHash ?? (await dummyHash), password);
  return matches && passwordHash !== null;
}
