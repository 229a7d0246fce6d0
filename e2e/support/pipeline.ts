import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { NO_OPTIONS } from '../../lib/testing/no-options.ts';
import { bundled } from './bundle.ts';
import { onHost, sandbox } from './hosts.ts';
import { signIn } from './pages.ts';
import type { Deck } from './server.ts';
import { act } from './surface.ts';
import { expect, test } from './test.ts';

export const SECRETS = {
  DECK_ADMIN_PASSWORD: 'Adm1n-of-file',
  DECK_SSH_PASSWORD: 'sandbox-Dba-1',
  DECK_SSH_SUDO_PASSWORD: 'sandbox-Dba-1',
  DDB_S3_SECRET_ACCESS_KEY: 'planted-s3-key',
};
export const ANY_SECRET = new RegExp(Object.values(SECRETS).join('|'));

export const local = (name = ''): string => test.info().outputPath(name);
export const read = (name: string): string => readFileSync(local(name), 'utf8');
export const write = (name: string, text: string): void => writeFileSync(local(name), text);
export const keyOf = (host: string): Promise<string> =>
  onHost(host, "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub | cut -d' ' -f2");

/** The browser only creates the token. */
export async function pipeline(page: Page, { url }: Deck) {
  await signIn(page);
  const answer = await act(page.request, url, 'createToken', {
    name: 'ci',
    role: 'administrator',
    clusterIds: null,
    days: 90,
  });
  return commandsFor(url, /deck_[\w-]{43}/.exec(answer)?.[0]);
}

/** The `deck` command and the API, as a script uses them. */
export async function commandsFor(url: string, token?: string) {
  const main = await bundled('lib/cli/main.ts');

  let lastCode = 0;
  /** Expects an exit code, or kills the command when its output matches. */
  async function run(line: string, end: number | number[] | RegExp = 0, more: object = {}): Promise<string> {
    const env = { ...process.env, ...SECRETS, ...more, HOME: local(), DECK_URL: url, DECK_TOKEN: token };
    const child = spawn(process.execPath, ['--conditions=react-server', main, ...line.split(' ')], {
      env,
      cwd: local(),
    });
    let text = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (part) => {
        text += part;
        if (end instanceof RegExp && end.test(text)) child.kill('SIGKILL');
      });
    const [code] = await once(child, 'close');
    appendFileSync(local('commands.log'), `$ deck ${line}\n${text}\n`);
    expect(end instanceof RegExp ? [null] : [end].flat(), `${line}\n${text}`).toContain(code);
    expect(text).not.toMatch(ANY_SECRET);
    lastCode = code;
    return text;
  }
  async function api(path: string, body?: object) {
    const headers = { authorization: `Bearer ${token}`, connection: 'close' };
    const response = await fetch(`${url}/api/v1${path}`, {
      method: body ? 'POST' : 'GET',
      headers,
      body: JSON.stringify(body),
    });
    expect(response.ok, await response.clone().text()).toBe(true);
    return response.json();
  }
  /** Runs a command, and again with the confirmations that it asks for. */
  async function confirmed(line: string): Promise<void> {
    const text = await run(`${line} --wait`, [0, 3]);
    const asked = text.match(/(?<=To confirm, add: ).+|(?<=^ +)--accept \S+/gm) ?? [];
    if (lastCode !== 0) await run([line, '--wait', ...asked].join(' '));
  }
  return { run, api, confirmed };
}

export async function fileFor(on: string[], rest: string): Promise<string> {
  const lines = await Promise.all(
    on.map(async (host) => `  - address: ${host}\n    hostKey: ${await keyOf(host)}`),
  );
  return `name: prod
package: ${sandbox('PACKAGES')}/DolphinDB_Linux64_V${sandbox('VERSION')}.zip
licence: ${sandbox('LICENCES')}/enterprise.lic
adminPassword: {env: DECK_ADMIN_PASSWORD}
options: ${JSON.stringify(NO_OPTIONS)}
ssh:
  user: dba
  password: {env: DECK_SSH_PASSWORD}
  sudoPassword: {env: DECK_SSH_SUDO_PASSWORD}
hosts:
${lines.join('\n')}
backupPolicies:
  - name: nightly
    directory: /home/dba/backup
${rest}
  maxMemSize: 2
  maxConnections: 300
  s3SecretAccessKey: {env: DDB_S3_SECRET_ACCESS_KEY}
`;
}
