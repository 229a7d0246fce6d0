import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { level } from './driver';

const script = fileURLToPath(new URL('../sandbox.sh', import.meta.url));
const isRoot = process.getuid?.() === 0;
let folder: string;

beforeEach(() => {
  if (level() === 0)
    throw new Error('This machine allows no sandbox hosts (level 0): nothing here was tested.');
  folder = mkdtempSync(path.join('/var/tmp', 'deck-sandbox-test-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const env = () => ({
  ...process.env,
  SANDBOX_TMP: folder,
  SANDBOX_CACHE: cache(),
  SANDBOX_VERSION: 'none',
  SANDBOX_DIR: '',
});
const cache = () =>
  process.env.SANDBOX_CACHE ?? `/var/tmp/deck-sandbox-cache${isRoot ? '' : `-${process.getuid?.()}`}`;
const links = () => execFileSync('ip', ['-o', 'link'], { encoding: 'utf8' }).replace(/^\d+: /gm, '');
const controlGroups = () =>
  ['/sys/fs/cgroup/unified', '/sys/fs/cgroup'].flatMap((dir) =>
    existsSync(dir) ? readdirSync(dir).filter((name) => name.startsWith('deck-sandbox-with.')) : [],
  );

interface Started {
  child: ChildProcess;
  name: string;
  /** The exit code, even if the process exits early. */
  ended: Promise<number | null>;
}

/** Starts `with 1 -- COMMAND`, waits for the command's first line, which is the state directory. */
async function startWith(command: string): Promise<Started> {
  const child = spawn('bash', [script, 'with', '1', '--', 'bash', '-c', `echo "$SANDBOX_DIR"; ${command}`], {
    env: env(),
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  const line = await new Promise<string>((resolve, reject) => {
    child.stdout?.once('data', (part) => resolve(String(part).trim()));
    child.once('close', (code) => reject(new Error(`ended with ${code} before the command ran`)));
  });
  return { child, name: path.basename(line), ended };
}

function processesOf(name: string): string[] {
  return readdirSync('/proc').filter((pid) => {
    if (!/^\d+$/.test(pid)) return false;
    try {
      return readFileSync(`/proc/${pid}/environ`, 'utf8').includes(`/${name}\0`);
    } catch {
      return false;
    }
  });
}

test('the "with" command returns its child’s exit code and leaves nothing behind', () => {
  const before = links();
  const { status } = spawnSync('bash', [script, 'with', '1', '--', 'bash', '-c', 'exit 7'], { env: env() });
  expect(status).toBe(7);
  expect(readdirSync(folder)).toEqual([]);
  expect(links()).toBe(before);
});

test('two sandboxes with the same addresses run at once, and see neither each other’s hosts nor packages', async () => {
  const here = (name: string, how = '') => `set -e
    bash "$SANDBOX_SH" exec 80 "echo ${name} > /root/mine"
    built=$(sha256sum "$(bash "$SANDBOX_SH" package 2.00.13.1 ${how})")
    cd ${folder}; touch ${name}
    until [ -e one ] && [ -e other ]; do sleep 0.1; done
    bash "$SANDBOX_SH" exec 80 "grep -qx ${name} /root/mine"
    echo "$built" | sha256sum --check --status`;
  const both = [await startWith(here('one')), await startWith(here('other', '--broken'))];
  expect(await Promise.all(both.map(({ ended }) => ended))).toEqual([0, 0]);
});

test('on SIGTERM, "with" stops its command and the hosts before it exits', async () => {
  const { child, name, ended } = await startWith('exec sleep 600');
  child.kill('SIGTERM');
  expect(await ended).toBe(143);
  expect(readdirSync(folder)).toEqual([]);
  expect(processesOf(name)).toEqual([]);
});

test('killing "with" also removes its hosts', async () => {
  const { child, name } = await startWith('exec sleep 600');
  expect(processesOf(name)).not.toEqual([]);
  child.kill('SIGKILL');
  await expect.poll(() => processesOf(name).length === 0 && readdirSync(folder).length === 0).toBe(true);
});

test('the next sandbox cleans up what is left when all of a sandbox’s processes are killed at once', async () => {
  const { child, name } = await startWith('exec sleep 600');
  const [unshare] = readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8')
    .trim()
    .split(' ')
    .map(Number);
  child.kill('SIGKILL');
  process.kill(unshare!, 'SIGKILL');
  await expect.poll(() => processesOf(name).length === 0).toBe(true);
  expect(readdirSync(folder)).toContain(name);
  expect(spawnSync('bash', [script, 'with', '1', '--', 'true'], { env: env() }).status).toBe(0);
  expect(readdirSync(folder)).toEqual([]);
  expect(controlGroups()).not.toContain(name);
});

/** Runs shell lines as root in an isolated network, where they can do no harm. */
function inEmptyNetwork(lines: string) {
  const setUp = 'mount -t tmpfs tmpfs /run; ip link set lo up';
  return spawnSync('unshare', ['--net', '--mount', 'bash', '-c', `${setUp}; ${lines}`], {
    env: env(),
    encoding: 'utf8',
  });
}

const card = 'ip link add there type bridge; ip link set there up';
const other = '"$SANDBOX_TMP/elsewhere"';

test.for([
  ['a network card in it', `${card}; ip addr add 10.0.0.5/24 dev there`],
  ['a route to it', `${card}; ip addr add 192.168.7.1/24 dev there; ip route add 10.0.0.0/8 via 192.168.7.2`],
  [
    'another sandbox on it',
    `mkdir ${other}; : > ${other}/this-is-a-deck-sandbox; ip link add decksb0 type bridge; ` +
      `ip link set decksb0 alias ${other}; ip addr add 10.0.0.1/24 dev decksb0`,
  ],
])('"up" rejects an address range that is already in use: %s', ([, lines], { skip }) => {
  if (!isRoot) skip('up needs root');
  const { stderr, status } = inEmptyNetwork(`${lines}; bash ${script} up`);
  expect(stderr).toContain('sandbox: refused: ');
  expect(status).toBe(1);
});

test('"up", "status", "env" and "down" manage three hosts and leave nothing behind', ({ skip }) => {
  if (!isRoot) skip('up needs root');
  const { stdout, stderr, status } = inEmptyNetwork(
    `set -e; bash ${script} up; bash ${script} status; bash ${script} env --json; bash ${script} down; echo left: $(ls "$SANDBOX_TMP") $(ls -d /run/netns 2>/dev/null) $(ip -o link | wc -l)`,
  );
  expect(stderr).toContain('level');
  expect(status).toBe(0);
  expect(stdout).toContain('h82 10.0.0.82 up ssh');
  expect(JSON.parse(/\{[^}]*\}/.exec(stdout)?.[0] ?? '').SANDBOX_HOSTS).toBe('10.0.0.80 10.0.0.81 10.0.0.82');
  expect(stdout).toMatch(/left: 1$/m);
});
