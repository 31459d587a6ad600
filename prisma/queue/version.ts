import bossPackage from 'pg-boss/package.json' with { type: 'json' };

/**
 * The installed pg-boss's schema version. Its API reports only a database's, and a start must back up before
 * that changes.
 */
export const queueVersion: number = bossPackage.pgboss.schema;
