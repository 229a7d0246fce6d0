// npm run bench [-- NAME...]: measures Deck, in a sandbox where hosts are needed. See README.md.
import { spawn } from 'node:child_process';
import { howToInstall, installIfPossible, isInstalled } from '../scripts/debian.mjs';
import {
  buildWhenStale,
  checkNode,
  fail,
  generateClient,
  installPackages,
  root,
} from '../scripts/prepare.mjs';
import { findShippedNode, installShippedNode, SHIPPED_MAJOR } from '../scripts/shipped-node.mjs';

// Use a minimal init on the hosts: twenty systemds need more inotify instances than the kernel's default of 128.
const sshOnly = { hosts: 20, env: { SANDBOX_VERSION: 'none', SANDBOX_LEVEL: '2' } };
const delayedLink = [
  { command: 'vde_switch', package: 'vde-switch' },
  { command: 'wirefilter', package: 'vde-wirefilter' },
];
const BENCHES = {
  config: { ...sshOnly, debian: [{ command: 'ansible-playbook', package: 'ansible-core' }] },
  upload: { ...sshOnly, debian: [{ command: 'scp', package: 'openssh-client' }] },
  offsite: { ...sshOnly, hosts: 1, debian: [{ command: 'rclone', package: 'rclone' }] },
  // Runs in its own process, because it measures that process's memory.
  workload: {
    hosts: 1,
    env: { ...sshOnly.env, DECK_BENCH: 'workload' },
    client: true,
    debian: [
      { command: 'pt-query-digest', package: 'percona-toolkit' },
      { command: 'scp', package: 'openssh-client' },
    ],
  },
  status: { hosts: 3, env: {}, server: true, debian: [] },
  // Runs in its own process, because a process has only one database.
  upgrade: { hosts: 3, env: { DECK_BENCH: 'upgrade' }, client: true, debian: [] },
  probes: { hosts: 3, env: { DECK_BENCH: 'probes' }, client: true, debian: [] },
  idle: { hosts: 3, env: { DECK_BENCH: 'idle' }, server: true, debian: [], onRequest: true },
  cluster: { hosts: 3, env: { DECK_BENCH: 'cluster' }, server: true, debian: [] },
  restart: { hosts: 3, env: { DECK_BENCH: 'restart' }, client: true, debian: [] },
  distant: {
    hosts: 3,
    env: { DECK_BENCH: 'distant' },
    client: true,
    debian: delayedLink,
    onRequest: true,
  },
  outage: { hosts: 3, env: { DECK_BENCH: 'outage' }, client: true, debian: [], onRequest: true },
  move: { hosts: 3, env: { DECK_BENCH: 'move' }, client: true, debian: [] },
  large: {
    hosts: 3,
    env: { DECK_BENCH: 'large', SANDBOX_LEVEL: '2' },
    client: true,
    debian: [],
    onRequest: true,
  },
  database: { hosts: 0, env: {}, client: true, debian: [] },
  explain: { hosts: 0, env: {}, debian: [] },
  spec: { hosts: 0, env: { DECK_BENCH: 'spec' }, client: true, debian: [] },
  // Starts a sandbox for each checkout itself.
  counts: { hosts: 0, env: { DECK_BENCH: 'counts' }, server: true, debian: [] },
  // Starts a sandbox for each scene and checkout itself.
  sweep: {
    hosts: 0,
    env: { DECK_BENCH: 'sweep' },
    server: !process.env.BENCH_CHECKOUT,
    debian: delayedLink,
    onRequest: true,
  },
  fleet: { hosts: 0, env: { DECK_BENCH: 'fleet' }, server: true, debian: [] },
  history: { hosts: 0, env: { DECK_BENCH: 'history' }, client: true, debian: [] },
  replicas: { hosts: 0, env: { DECK_BENCH: 'replicas' }, server: true, debian: [] },
  'table-backup': { hosts: 3, env: { DECK_BENCH: 'table-backup' }, server: true, debian: [] },
  scale: { hosts: 0, env: {}, server: true, debian: [] },
};

const asked = process.argv.slice(2);
const names = asked.length > 0 ? asked : Object.keys(BENCHES).filter((name) => !BENCHES[name].onRequest);
for (const name of names) {
  if (!(name in BENCHES))
    fail(`there is no benchmark "${name}"; there are: ${Object.keys(BENCHES).join(', ')}.`);
}
checkNode();
installPackages();
const missing = () =>
  names
    .flatMap((name) => BENCHES[name].debian)
    .flatMap((each) => (isInstalled(each.command) ? [] : each.package));
const problem = installIfPossible(missing());
if (missing().length > 0) fail(problem ?? howToInstall(missing()));
if (names.some((name) => BENCHES[name].server || BENCHES[name].client)) generateClient();
if (names.some((name) => BENCHES[name].server)) buildWhenStale();
if (installShippedNode())
  console.warn(
    `deck: the archive ships Node.js ${SHIPPED_MAJOR}, which could not be installed. The figures will differ.`,
  );
// Every Deck that a benchmark starts inherits this runtime.
const runtime = findShippedNode() ?? process.execPath;

// The processes that run in a baseline inherit this.
const OLDER_PATHS = new URL('./older-paths.mjs', import.meta.url).href;

/** Runs the benchmarks that share one kind of sandbox. Returns the exit code. */
function run(hosts, env, own) {
  // The react-server condition is what makes `server-only` importable outside Next.
  const flags = ['--conditions=react-server', '--import', 'tsx', '--import', OLDER_PATHS];
  const node = [runtime, ...flags, 'bench/main.ts', ...own];
  const sandbox = hosts > 0 ? ['bash', 'e2e/sandbox/sandbox.sh', 'with', String(hosts), '--'] : [];
  const [command, ...args] = [...sandbox, ...node];
  const child = spawn(command, args, {
    cwd: root,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, ...env },
  });
  const end = () => child.kill('SIGTERM');
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, end);
  return new Promise((resolve) => {
    child.on('exit', (code) => {
      for (const signal of ['SIGINT', 'SIGTERM']) process.off(signal, end);
      resolve(code ?? 1);
    });
  });
}

const kinds = new Map();
for (const name of names) {
  const { hosts, env } = BENCHES[name];
  const key = JSON.stringify([hosts, env]);
  kinds.set(key, { hosts, env, own: [...(kinds.get(key)?.own ?? []), name] });
}
for (const { hosts, env, own } of kinds.values()) {
  const code = await run(hosts, env, own);
  if (code !== 0) process.exit(code);
}
