import { randomUUID } from 'node:crypto';

// The script policy needs a new nonce for every response, so it is set in server/front.mjs.
const headers = [
  { key: 'X-Content-Type-Options', value: 'nosniff' },
  { key: 'X-Frame-Options', value: 'DENY' },
  { key: 'Referrer-Policy', value: 'same-origin' },
];

// Only `npm run dist` needs the standalone server, and the source maps that tell which packages were bundled.
const isShipped = process.env.DECK_STANDALONE === '1';

/** @type {import('next').NextConfig} */
const config = {
  poweredByHeader: false,
  env: { CONSOLE_BUILD: randomUUID() },
  headers: async () => [{ source: '/:path*', headers }],
  distDir: process.env.DECK_DIST ?? '.next',
  ...(isShipped && { output: 'standalone' }),
  productionBrowserSourceMaps: isShipped,
  outputFileTracingIncludes: { '/manual': ['./docs/**/*.md', './docs/screenshots/*'] },
  // Deck has no images to resize. The optimizer would add a native library and a cache inside the installation.
  images: { unoptimized: true },
  // Types are checked by `npm run verify`; a build on an administrator's machine need not repeat it.
  typescript: { ignoreBuildErrors: true },
  // ssh2 loads native parts by path; the DolphinDB client and ws must stay one copy (its WebSocket class is replaced at run time).
  serverExternalPackages: [
    'ssh2',
    'dolphindb',
    'xshell',
    'ws',
    'libsql',
    '@libsql/client',
    '@prisma/adapter-libsql',
    'pg',
    '@prisma/adapter-pg',
    'pino',
  ],
  experimental: {
    // Deck never writes into its installation.
    isrFlushToDisk: false,
    optimizePackageImports: ['lucide-react'],
    // Each version of Deck is built only once, by the user who starts it, so a cache would never be read.
    turbopackFileSystemCacheForBuild: false,
    // Unminified server code gives readable stack traces without source maps.
    turbopackMinify: { server: false },
    turbopackSourceMaps: isShipped,
    // A package's own source maps can point outside it, which would hide it from the SBOM.
    turbopackInputSourceMaps: false,
    // Preloading every page takes seconds in which Deck should be resuming its monitoring.
    preloadEntriesOnStart: false,
  },
};

export default config;
