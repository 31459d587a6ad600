/** Gives every connection our settings, which override the defaults of the operator's server, database and role. */
import pg from 'pg';

const settings = {
  // Prisma's adapter writes a time without its offset, and drops the offset of a time that it reads.
  timezone: 'UTC',
  // The drivers read only these spellings, and our SQL is written for them.
  datestyle: 'ISO, MDY',
  intervalstyle: 'postgres',
  client_encoding: 'UTF8',
  bytea_output: 'hex',
  extra_float_digits: '1',
  standard_conforming_strings: 'on',
  array_nulls: 'on',
  search_path: 'public',
  // A transaction that has waited for a lock must see what the holder wrote.
  default_transaction_isolation: 'read committed',
  // A listener lives on an idle connection.
  idle_session_timeout: '0',
  // Compiling a dashboard's query takes longer than running it.
  jit: 'off',
};

const rows = Object.entries(settings).map(([name, value]) => `('${name}', '${value}')`);

/** Ends a backend whose client has gone, even while it waits for a lock. Old servers and those on Windows cannot. */
const watchingClient = `
  do $$ begin
    set client_connection_check_interval = '2s';
  exception when invalid_parameter_value or undefined_object then null;
  end $$`;

/**
 * A statement, because PgBouncer refuses or drops most settings in a connection's `options`. It skips a setting that an
 * older server lacks. An acknowledged save must survive a crash, which every `synchronous_commit` but `off` ensures.
 */
export const configuring = `
  select set_config(name, value, false) from (values ${rows.join(', ')}) as wanted (name, value)
  where current_setting(name, true) is not null
  union all select set_config('synchronous_commit', 'local', false) where current_setting('synchronous_commit') = 'off';
  ${watchingClient}`;

type Connected = (error: Error | null, client?: pg.Client) => void;

/** Counts as connected only once it has our settings, so no query can run without them. */
export class ConfiguredClient extends pg.Client {
  readonly #own: string;

  /** `own` sets a pool's time limits and planning. Backups, restores and migrations take as long as they need. */
  constructor(config: pg.ClientConfig, own = '') {
    super(config);
    this.#own = own;
  }

  override connect(): Promise<pg.Client>;
  override connect(callback: (error: never, client: never) => void): void;
  override connect(callback?: unknown): Promise<pg.Client> | void {
    const connecting = this.#connectAndConfigure();
    if (callback === undefined) return connecting;
    const connected = callback as Connected;
    connecting.then((client) => connected(null, client), connected);
  }

  async #connectAndConfigure(): Promise<pg.Client> {
    // A pool listens only once we have connected. A lost connection also fails the query that it concerns.
    this.on('error', () => {});
    await super.connect();
    try {
      await this.query(`${configuring}; ${this.#own}`);
      return this;
    } catch (error) {
      this.connection.stream.destroy();
      throw error;
    }
  }
}
