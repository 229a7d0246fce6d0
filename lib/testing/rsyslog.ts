import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePort } from '@/e2e/support/free-port';
import { findCommand } from '@/scripts/debian.mjs';
import { untilListening } from './loopback';

/** Returns a real rsyslog on a loopback port. With `tls` it accepts only clients that present its own certificate. */
export async function rsyslog({ tls = false, linesOnly = false } = {}) {
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-rsyslog-'));
  const config = `${dir}/conf`;
  const log = `${dir}/log`;
  const cert = `${dir}/cert.pem`;
  const key = `${dir}/key.pem`;
  const port = await freePort();
  const request =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=syslog -addext subjectAltName=IP:127.0.0.1';
  execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', cert], { stdio: 'ignore' });
  const driver = 'StreamDriver.Name="gtls" StreamDriver.Mode="1" StreamDriver.AuthMode="x509/certvalid"';
  writeFileSync(
    config,
    `global(workDirectory="${dir}" DefaultNetstreamDriverCAFile="${cert}" DefaultNetstreamDriverCertFile="${cert}" DefaultNetstreamDriverKeyFile="${key}")
module(load="imtcp" ${tls ? driver : ''})
template(name="fields" type="string" string="%pri-text%\\t%app-name%\\t%msgid%\\t%structured-data%\\t%msg%\\n")
ruleset(name="remote") { action(type="omfile" file="${log}" template="fields") }
input(type="imtcp" address="127.0.0.1" port="${port}" ruleset="remote" SupportOctetCountedFraming="${linesOnly ? 'off' : 'on'}")
action(type="omfile" file="${dir}/own")
`,
  );
  // Ubuntu's AppArmor profile for the usual path denies this config file, also in a privileged container.
  copyFileSync(findCommand('rsyslogd') ?? 'rsyslogd', `${dir}/rsyslogd`);
  let child: ChildProcess | undefined;
  const kill = async (): Promise<void> => {
    const running = child;
    child = undefined;
    if (running?.kill('SIGKILL')) await once(running, 'exit');
  };
  const start = async (): Promise<void> => {
    child = spawn(`${dir}/rsyslogd`, ['-n', '-f', config, '-i', 'NONE'], { stdio: 'ignore' });
    await once(child, 'spawn');
    await untilListening(port);
  };
  await start();
  return {
    port,
    start,
    kill,
    cert: readFileSync(cert, 'utf8'),
    key: readFileSync(key, 'utf8'),
    /** Stops the process, so that the kernel accepts data that nothing reads. */
    freeze: () => child?.kill('SIGSTOP'),
    /** Returns the messages so far, as rsyslog parsed them. */
    messages: () =>
      (existsSync(log) ? readFileSync(log, 'utf8').split('\n').slice(0, -1) : []).map((line) => {
        const [priority, app, msgid, data, json = ''] = line.split('\t');
        return { priority, app, msgid, data, entry: JSON.parse(json) };
      }),
    async close(): Promise<void> {
      await kill();
      rmSync(dir, { recursive: true, force: true });
    },
  };
}
