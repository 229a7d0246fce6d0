// Builds the simulator executable: node build.mjs --version 2.00.11.3 [--variant ABI] [--broken] [--node FILE]
// --out FILE
// --node: path of the Node binary on the machine that will run it; defaults to the current one.
import { execFileSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import {
  appendFileSync,
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';

const here = dirname(fileURLToPath(import.meta.url));
const root = resolve(here, '../..');
const cacheDir = join(root, 'node_modules/.cache/simulator');
const KEEP = 8;

const { values } = parseArgs({
  options: {
    version: { type: 'string' },
    variant: { type: 'string', default: '' },
    broken: { type: 'boolean', default: false },
    node: { type: 'string', default: process.execPath },
    out: { type: 'string' },
  },
});
if (!/^[123]\.\d{2}\.\d{1,2}(\.\d{1,2})?$/.test(values.version ?? '') || !values.out) {
  console.error(
    'usage: node build.mjs --version 2.00.11.3 [--variant ABI|JIT] [--broken] [--node FILE] --out FILE',
  );
  process.exit(2);
}

/** Signatures of DolphinDB's function reference, by name. */
function signatures() {
  const reference = JSON.parse(readFileSync(join(root, 'node_modules/dolphindb/docs.en.json'), 'utf8'));
  const all = Object.entries(reference).map(([name, entry]) => [name, entry.signatures?.[0]?.full]);
  return Object.fromEntries(all);
}

async function bundle() {
  const result = await build({
    entryPoints: [join(here, 'main.ts')],
    bundle: true,
    write: false,
    platform: 'node',
    target: 'node20',
    format: 'cjs',
    define: {
      // Makes ws use plain JavaScript. If it tries its optional native helpers, Node prints warnings to the
      // server's output.
      'process.env.WS_NO_BUFFER_UTIL': '"1"',
      'process.env.WS_NO_UTF_8_VALIDATE': '"1"',
      SIMULATOR_VERSION: JSON.stringify(values.version),
      SIMULATOR_VARIANT: JSON.stringify(values.variant),
      SIMULATOR_SIGNATURES: JSON.stringify(signatures()),
      SIMULATOR_BROKEN: JSON.stringify(values.broken),
    },
    logLevel: 'warning',
  });
  return result.outputFiles[0].text;
}

/** The code that the launcher passes to Node. It runs the program appended after the launcher's own bytes. */
const running = (size) =>
  `const m=new(require("module"))("/dolphindb");m._compile(require("fs").readFileSync("/proc/self/exe").toString("utf8",${size}),m.id)`;

/** Compiles the launcher. `size` is the launcher's own size, which is embedded in its code. */
function compile(target, size) {
  const named = Object.entries({ NODE: values.node, CODE: running(String(size).padStart(6)) });
  // Linked at a separate address, because Node needs the default one.
  const linkFlags = ['-Wl,-Ttext-segment=0x10000000000', '-mcmodel=large', '-static', '-nostdlib'];
  const plain = ['-ffreestanding', '-fno-stack-protector', '-fcf-protection=none', '-Wl,--build-id=none'];
  const words = [...named.map(([name, text]) => `-D${name}=${JSON.stringify(text)}`), ...linkFlags, ...plain];
  execFileSync('cc', ['-Os', '-s', ...words, '-o', target, join(here, 'launcher.c')]);
  return statSync(target).size;
}

function executable(code, target) {
  const made = `${target}.${randomUUID()}`;
  compile(made, compile(made, 0));
  appendFileSync(made, code);
  renameSync(made, target);
}

/** Keeps only the most recently used executables. */
function prune() {
  const entries = readdirSync(cacheDir)
    .filter((name) => /^[0-9a-f]{24}$/.test(name))
    .map((name) => ({ path: join(cacheDir, name), used: statSync(join(cacheDir, name)).mtimeMs }))
    .sort((a, b) => b.used - a.used);
  for (const { path } of entries.slice(KEEP)) rmSync(path, { force: true });
}

const code = await bundle();
const key = createHash('sha256')
  .update(code)
  .update(readFileSync(fileURLToPath(import.meta.url)))
  .update(readFileSync(join(here, 'launcher.c')))
  .update(values.node)
  .digest('hex');
const cached = join(cacheDir, key.slice(0, 24));
mkdirSync(cacheDir, { recursive: true });
if (!existsSync(cached)) executable(code, cached);
utimesSync(cached, new Date(), new Date());
mkdirSync(dirname(resolve(values.out)), { recursive: true });
// A running executable cannot be written to, but it can be replaced.
rmSync(values.out, { force: true });
copyFileSync(cached, values.out);
prune();
chmodSync(values.out, 0o755);
console.log(values.out);
