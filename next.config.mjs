import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

// Several builds can coexist, such as the browser tests'. Next rewrites the tsconfig.json that it is given to include
// its generated files, so each build gets its own and the repository's stays unchanged.
const distDir = process.env.NEXT_DIST_DIR ?? '.next';
const tsconfigPath = `${distDir}.tsconfig.json`;
const include = ['**/*.ts', '**/*.tsx', `${distDir}/types/**/*.ts`, `${distDir}/dev/types/**/*.ts`];
const tsconfigFile = join(import.meta.dirname, tsconfigPath);
const tsconfig = JSON.stringify({ extends: './tsconfig.json', include });
// A running site reads this file, too, and may have no right to write here.
if (!existsSync(tsconfigFile) || readFileSync(tsconfigFile, 'utf8') !== tsconfig) writeFileSync(tsconfigFile, tsconfig);

const development = process.env.NODE_ENV !== 'production';

/** @type {import('next').NextConfig} */
export default {
  distDir,
  // Builds of the same sources share an id. If it differed between two machines, going from one's page to the other's
  // would be a full reload.
  generateBuildId: () => process.env.NEXT_PUBLIC_BUILD_ID ?? null,
  poweredByHeader: false,
  // No page uses the optimiser, which would decode images for any visitor at /_next/image.
  images: { unoptimized: true },
  // The front does it for less (ops/server/front/compress-answer.ts).
  compress: false,
  // The development badge would cover the viewer's first button.
  devIndicators: false,
  reactStrictMode: true,
  // Next otherwise sends browsers a page's title after the page. In between, the tab has none, and a screen reader
  // announces the heading as if it were a new page.
  htmlLimitedBots: /./,
  turbopack: {
    // If this checkout lies inside another, Next would take the wrong lockfile for the root.
    root: import.meta.dirname,
    // A build gets these from ops/build/unbundled.ts. They take precedence over the list below.
    resolveAlias: JSON.parse(process.env.BUILD_ALIASES ?? '{}'),
  },
  serverExternalPackages: [
    // These have native code or workers, so they are required at run time and never bundled.
    '@node-rs/argon2',
    '@prisma/adapter-pg',
    '@prisma/client',
    'pg',
    // These are large, and development would copy them into the bundles of many routes.
    'bowser',
    'rehype-highlight',
    'remark-gfm',
    'temporal-polyfill',
    'zod',
  ],
  // The site runs where it was built, so the build need not work out which files a deployment would copy.
  outputFileTracingExcludes: { '*': ['**/*'] },
  // `npm test` checks all types, so an operator's build need not.
  typescript: { ignoreBuildErrors: true, tsconfigPath },
  experimental: {
    // The largest limit that a page has in contract/access/body-limits.ts. Our server enforces each page's own.
    serverActions: { bodySizeLimit: '2mb' },
    // Next hashes each link's request to protect shared caches, but our pages forbid every cache to keep them.
    validateRSCRequestHeaders: false,
    // An operator builds once, and the cache takes over 200 MB.
    turbopackFileSystemCacheForBuild: false,
    // Nobody downloads the server's code, and stacks in the log stay readable without source maps.
    turbopackMinify: { server: false, client: !development },
    turbopackSourceMaps: development,
    turbopackInputSourceMaps: development,
    // Each script costs the site a request, and a line in every render of its page. Large libraries stay apart, so that
    // pages share them.
    turbopackChunking: {
      minChunkSize: 200_000,
      maxMergeChunkSize: 200_000,
      maxChunkSize: 800_000,
      requestCost: 200_000,
    },
    // Each worker would load all the server's code, only to learn that every page is dynamic.
    cpus: 1,
  },
};
