// npm run demo: a Deck with a running cluster on three practice hosts, and three more for the wizard.
// npm run demo -- off|on HOST: switches a host of the running demo.
// All of it runs in the sandbox's throw-away namespaces, so the kernel cleans up however the demo ends.
// The browser reaches it through a loopback port that is forwarded over a Unix socket.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { lstatSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { forward } from './forward.mjs';
import { buildWhenStale, checkNode, fail, generateClient, installPackages, root } from './prepare.mjs';

const port = Number(process.env.PORT || 3000);
if (!Number.isInteger(port) || port < 1 || port > 65_535) fail('PORT must be a number from 1 to 65535.');
checkNode();
const prefix = `deck-demo-${port}-`;

/**
 * @param {string[]} words
 * @returns {Promise<never>}
 */
async function switchHost([state = '', host, ...rest]) {
  if (!['off', 'on'].includes(state) || !host || rest.length > 0)
    fail('usage: npm run demo [-- off|on HOST]');
  // A demo that was killed leaves its directory behind.
  for (const name of readdirSync(tmpdir()).filter((each) => each.startsWith(prefix))) {
    const directory = path.join(tmpdir(), name);
    if (lstatSync(directory).uid !== process.getuid()) continue;
    const asking = request({
      socketPath: path.join(directory, 'power'),
      method: 'POST',
      path: `/${state}/${encodeURIComponent(host)}`,
    });
    const [response] = await once(asking.end(), 'response').catch(() => []);
    if (!response) continue;
    if (response.statusCode !== 200) fail(await text(response));
    console.log(`deck: ${await text(response)}`);
    process.exit(0);
  }
  fail(`no demo is ready on port ${port}. Use the user and the PORT that you started it with.`);
}

if (process.argv.length > 2) await switchHost(process.argv.slice(2));
installPackages();
generateClient();
buildWhenStale();

const scratch = mkdtempSync(path.join(tmpdir(), prefix));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));
const socket = path.join(scratch, 'socket');
await once(forward({ path: socket }).listen(port, '127.0.0.1'), 'listening').catch(({ code }) =>
  fail(`cannot listen on 127.0.0.1:${port} (${code}). Choose another port: PORT=3001 npm run demo`),
);

console.log(
  'deck: starting six practice hosts; the demo is ready in a few minutes · 正在启动六台练习主机，请等待几分钟…',
);
// The user's own Deck settings, such as a key file, must not reach the demo.
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(DECK_.*|HOST)$/.test(name)),
);
const isSudo = process.getuid() === 0 && Boolean(process.env.SUDO_USER);
const inside = [
  'env',
  `TMPDIR=${scratch}`,
  process.execPath,
  '--import',
  'tsx',
  'e2e/demo/main.ts',
  scratch,
  `http://127.0.0.1:${port}`,
  `${isSudo ? 'sudo ' : ''}${port === 3000 ? '' : `PORT=${port} `}npm run demo`,
];
const sandbox = spawn('bash', ['e2e/sandbox/sandbox.sh', 'with', '6', '--', ...inside], {
  cwd: root,
  env,
  detached: true,
  // The demo also stops when this pipe closes, that is when this process is killed.
  stdio: ['pipe', 'inherit', 'inherit'],
});
let isStopping = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(signal, () => {
    if (!isStopping) sandbox.kill('SIGTERM');
    isStopping = true;
  });
const [code] = await once(sandbox, 'exit');
if (!isStopping)
  fail(
    `the demo stopped (exit ${code}). The cause is above, and docs/start/getting-started.md lists what the demo needs.`,
  );
console.log('\ndeck: the demo has stopped; its hosts and data are removed.');
process.exit(0);
