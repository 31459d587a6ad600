import { expect, it } from 'vitest';
import { withConnection } from './connect.ts';

it.each([
  ['postgresql://dojo:100%ff@127.0.0.1/dojo', 'DATABASE_URL has a stray %; write a percent sign as %25'],
  ['postgresql://dojo@127.0.0.1/dojo?sslrootcert=/none', "ENOENT: no such file or directory, open '/none'"],
])('a command explains why pg refuses the well-formed URL %s', async (url, reason) => {
  await expect(withConnection(url, async () => undefined)).rejects.toThrow(
    `cannot connect to the database at 127.0.0.1/dojo: ${reason}.`,
  );
});
