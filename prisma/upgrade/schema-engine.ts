/**
 * Prisma's own schema engine, which writes a contributor's new migration. No start loads it, because its bindings are
 * private. `prisma migrate` would download a native engine; this one is WebAssembly from the npm registry.
 */
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { PrismaPg } from '@prisma/adapter-pg';
import { bindMigrationAwareSqlAdapterFactory, ColumnTypeEnum } from '@prisma/driver-adapter-utils';
import type { MigrationList, SchemaEngine, SchemaFilter } from '@prisma/schema-engine-wasm';
import pg from 'pg';
import * as bindings from '@prisma/schema-engine-wasm/schema_engine_bg';
import { withScratchPostgres } from '../embedded/server.ts';
import { migrationNames, migrationsFolder, readMigrationSql, schemaFile } from '../migration-files.ts';

/** No table is hidden from the engine: pg-boss keeps to a schema of its own, which Prisma does not look at. */
export const noFilter: SchemaFilter = { externalTables: [], externalEnums: [] };

let loading: Promise<void> | undefined;

async function loadWebAssembly(): Promise<void> {
  const binary = new URL('schema_engine_bg.wasm', import.meta.resolve('@prisma/schema-engine-wasm'));
  const module = await WebAssembly.compile(await readFile(fileURLToPath(binary)));
  const instance = await WebAssembly.instantiate(module, { './schema_engine_bg.js': bindings });
  bindings.__wbg_set_wasm(instance.exports);
  (instance.exports.__wbindgen_start as () => void)();
}

/** Opens the engine on a database, hands it to `action`, and closes it again. */
export async function withSchemaEngine<T>(
  databaseUrl: string,
  action: (engine: SchemaEngine) => Promise<T>,
): Promise<T> {
  await (loading ??= loadWebAssembly());
  const factory = adapterFactory(databaseUrl);
  const datamodel: [string, string] = ['schema.prisma', await readFile(schemaFile, 'utf8')];
  const engine = await bindings.SchemaEngine.new(
    { datamodels: [datamodel] },
    () => {},
    bindMigrationAwareSqlAdapterFactory(factory),
  );
  try {
    return await action(engine);
  } finally {
    // Not engine.free(): the engine leaves its connections open, and freed it would panic when they close.
    await factory.close();
  }
}

/** PostgreSQL's types "char", which fills the catalogue, and "char"[], which nothing here returns. */
const internalChar = 18;
const internalCharArray = 1002;

/**
 * The engine reads the catalogue, but the adapter is made for applications and knows only arrays of the type "char". So
 * a "char" passes through the adapter under the array's type, and gets its own back in `queryRaw` below.
 */
class CataloguePool extends pg.Pool {
  override async query(...given: never[]): Promise<never> {
    const result = await (super.query(...(given as [never])) as unknown as Promise<pg.QueryResult>);
    for (const field of result.fields ?? [])
      if (field.dataTypeID === internalChar) field.dataTypeID = internalCharArray;
    return result as never;
  }
}

type Adapter = Awaited<ReturnType<PrismaPg['connect']>>;

/** The adapter would cut a script at every semicolon, even in a function's body. */
const runningWholeScripts = (adapter: Adapter, pool: pg.Pool): Adapter =>
  Object.assign(adapter, { executeScript: async (script: string) => void (await pool.query(script)) });

async function connectToCatalogue(url: string): Promise<Adapter> {
  const pool = new CataloguePool({ connectionString: url, max: 1 });
  const adapter = await new PrismaPg(pool, { disposeExternalPool: true }).connect();
  const queryRaw = adapter.queryRaw.bind(adapter);
  adapter.queryRaw = async (query) => {
    const result = await queryRaw(query);
    const { Character, CharacterArray } = ColumnTypeEnum;
    return { ...result, columnTypes: result.columnTypes.map((type) => (type === CharacterArray ? Character : type)) };
  };
  return runningWholeScripts(adapter, pool);
}

function adapterFactory(databaseUrl: string): PrismaPg & { close(): Promise<void> } {
  const pool = new pg.Pool({ connectionString: databaseUrl, max: 2 });
  const factory = Object.assign(new PrismaPg(pool), { close: () => pool.end() });
  const connect = factory.connect.bind(factory);
  factory.connect = async () => runningWholeScripts(await connect(), pool);
  // The adapter's default drops the shadow database while still connected to it, which PostgreSQL refuses.
  factory.connectToShadowDb = async () => {
    const name = `shadow_${crypto.randomUUID().replaceAll('-', '')}`;
    const owner = await factory.connect();
    await owner.executeScript(`CREATE DATABASE ${name}`);
    const url = new URL(databaseUrl);
    url.pathname = name;
    const shadow = await connectToCatalogue(url.href);
    const dispose = shadow.dispose.bind(shadow);
    shadow.dispose = async () => {
      await dispose();
      await owner.executeScript(`DROP DATABASE ${name}`);
    };
    return shadow;
  };
  return factory;
}

/** The migrations as Prisma's engine takes them. */
export async function readMigrations(): Promise<MigrationList> {
  const names = await migrationNames();
  return {
    baseDir: migrationsFolder,
    lockfile: { path: './migration_lock.toml', content: 'provider = "postgresql"\n' },
    shadowDbInitScript: '',
    migrationDirectories: await Promise.all(
      names.map(async (name) => ({
        path: name,
        migrationFile: {
          path: 'migration.sql',
          content: { tag: 'ok' as const, value: await readMigrationSql(name) },
        },
      })),
    ),
  };
}

/** The SQL that leads from the migrations to `schema`. Empty if they agree. Needs the right to create a database. */
export async function differenceSql(
  engine: SchemaEngine,
  migrationsList: MigrationList,
  schema: string,
): Promise<string> {
  const { stdout } = await engine.diff({
    from: { tag: 'migrations', ...migrationsList },
    to: { tag: 'schemaDatamodel', files: [{ path: 'schema.prisma', content: schema }] },
    script: true,
    exitCode: null,
    filters: noFilter,
  });
  const sql = (stdout ?? '').trim();
  return sql === '-- This is an empty migration.' ? '' : sql;
}

/** The SQL that the migrations lack compared with schema.prisma. Empty if they agree. It uses a temporary database. */
export const pendingSql = (): Promise<string> =>
  withScratchPostgres(async (databaseUrl) => {
    const migrations = await readMigrations();
    const schema = await readFile(schemaFile, 'utf8');
    return withSchemaEngine(databaseUrl, (engine) => differenceSql(engine, migrations, schema));
  });
