// The policy for scripts has a nonce of its own in every answer: scripts/front.mjs.
const headers = [
  { key: 'X-Content-Type-Options', value: 'nosniff' },
  { key: 'X-Frame-Options', value: 'DENY' },
  { key: 'Referrer-Policy', value: 'same-origin' },
];

/** @type {import('next').NextConfig} */
const config = {
  poweredByHeader: false,
  headers: async () => [{ source: '/:path*', headers }],
  distDir: process.env.DECK_DIST ?? '.next',
  // Copying the server's files apart takes seconds that only `npm run dist` needs.
  ...(process.env.DECK_STANDALONE === '1' && { output: 'standalone' }),
  outputFileTracingIncludes: { '/manual': ['./docs/*.md', './docs/screenshots/*'] },
  // Deck has no pictures to resize; the optimizer would bring a native library and a cache inside the installation.
  images: { unoptimized: true },
  redirects: async () => [
    {
      source: '/clusters/new/:id/plan/:step(download|licence|configuration|start)',
      destination: '/clusters/new/:id/:step',
      permanent: true,
    },
  ],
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
    // Deck is built once for each version, by whoever starts it: a cache would be written and never read.
    turbopackFileSystemCacheForBuild: false,
    // Server code that is not minified needs no maps to be read in a stack trace.
    turbopackMinify: { server: false },
    turbopackSourceMaps: false,
    // Loading every page at the start takes seconds in which Deck should be resuming its watch.
    preloadEntriesOnStart: false,
  },
};

export default config;
