// @needs hosts=0
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Rule } from '@/e2e/simulator/surprise-rule';
import { Client } from '@/e2e/simulator/testing/client';
import { Sandbox, until } from '@/e2e/simulator/testing/cluster';
import { allowRetry, allRejections } from '@/lib/core/access/login-guard';
import { closeAfter } from '@/lib/core/async/closing';
import { singleton } from '@/lib/core/singleton';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { addHosts, updateHost } from '@/lib/inventory/hosts/add-hosts';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { tunnelFindings } from '@/lib/operations/deploy/check-tunnel';
import { db } from '@/lib/platform/db/client';
import { type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';
import { openShell, runInShell } from '@/lib/protocols/dolphindb/shell';
import { json } from '@/lib/runs/store';
import { startCapture } from '@/lib/testing/capture';
import { anna } from '@/lib/testing/runs/plans';
import { restart, withDatabase } from '@/lib/testing/runs/with-database';
import { forwardingServer } from '@/lib/testing/ssh/server';
import { startLoginGuard } from './rejected-logins';
import type { ResolvedCluster } from './resolve-cluster';
import { unsafeLogins } from './safe-logins';
import { startNodePolicies } from './session-policies';

const host = '127.0.48.1';
const PASSWORD = 'Right-pass-2027';
const WRONG = 'Wrong-pass-2027';
const admin = { ...anna, role: 'administrator' } as const;
const sandbox = new Sandbox('3.00.3');
const rulesFile = join(sandbox.root, 'rules.json');
const differ = (...rules: Rule[]): void => writeFileSync(rulesFile, JSON.stringify(rules));
const otherKey = generateKeyPairSync('rsa', { modulusLength: 1024 }).publicKey;
/** The node cannot decrypt the login, and reports a wrong password. */
const misreads: Rule = {
  fn: 'getDynamicPublicKey',
  op: 'set',
  to: otherKey.export({ type: 'spki', format: 'pem' }).toString(),
};
const lacksRsa: Rule = { fn: 'getDynamicPublicKey', op: 'remove' };
let byHand: Client;

/** Stands for the half minute after which Deck tries a tunnel again. */
const forgetFailedTunnels = (): void => singleton('failed-tunnels', () => new Map()).clear();

const boot = async (): Promise<void> => {
  await startLoginGuard();
  startNodePolicies();
};
withDatabase();
beforeEach(boot);
beforeAll(async () => {
  vi.stubEnv('SIMULATOR_SURPRISE_FILE', rulesFile);
  const at = sandbox.install('single', {});
  // Five failed logins lock an account, so a repeated try would show.
  writeFileSync(
    join(at.server, 'dolphindb.cfg'),
    `localSite=${host}:8848:local8848\nenhancedSecurityVerification=true\n`,
  );
  sandbox.startSingle(at);
  byHand = await until('the server answers', () => Client.connect(`${host}:8848`));
});
afterAll(() => {
  byHand.close();
  sandbox.destroy();
  vi.unstubAllEnvs();
});

/** Stores the server as a cluster, with an account and an SSH service of its own. */
async function scene({ rules = [] as Rule[], forwards = true, authMode = 'sha256', isOld = false }) {
  differ(...rules);
  await db().cluster.deleteMany();
  await db().host.deleteMany();
  await allowRetry(...allRejections().map(({ scope }) => scope));
  forgetFailedTunnels();
  const user = `u${randomUUID().slice(0, 8)}`;
  await byHand.script(`createUser("${user}", "${PASSWORD}", NULL, true, "${authMode}")`);
  const ssh = await forwardingServer(host, { forwards });
  // The SSH service runs in this process, and its own connections stay on its host.
  const capture = startCapture((socket) => !ssh.onward.has(socket));
  onTestFinished(() => {
    capture.stop();
    ssh.close();
  });
  const { port, username, password, hostKey } = ssh.target;
  const credentialId = await createCredential({ username, kind: 'password', password, sudo: 'none' }, admin);
  const [hostId = ''] = await addHosts({ addresses: host, port, credentialId }, admin);
  await db().host.update({ where: { id: hostId }, data: { hostKey } });
  const spec = standaloneSpec({ name: 'P1', address: host }, 8848);
  const data = { name: user, spec: json(spec), createdBy: 'anna', safeLogins: { isPending: isOld } };
  const { id } = await db().cluster.create({ data });
  const connect = async (given = PASSWORD): Promise<DdbSession> => {
    const session = await openSession({ host, port: 8848, timeoutMs: 60_000 });
    onTestFinished(() => session.close());
    await session.login(user, given);
    return session;
  };
  const outcome = (work: Promise<unknown>): Promise<string> =>
    work.then(
      () => 'ok',
      (error) => error.code,
    );
  return {
    id,
    ssh,
    capture,
    connect,
    outcome,
    login: (given?: string) =>
      outcome(connect(given).then((session) => closeAfter(session, () => session.call('getUserList')))),
    changePassword: async () => outcome((await connect()).call('changePwd', [PASSWORD, 'Next-pass-2028'])),
    trials: async () => (await db().cluster.findUniqueOrThrow({ where: { id } })).safeLogins,
    review: () => tunnelFindings({ spec, hosts: [{ id: hostId, address: host }] } as ResolvedCluster),
    allowPlain: (actor: Parameters<typeof updateHost>[1] = admin) =>
      updateHost(
        {
          id: hostId,
          name: 'one',
          credentialId,
          way: { viaId: null, nodePorts: 'direct', allowPlain: true },
        },
        actor,
      ),
  };
}

test.each([
  ['sha256', 'rsa 3.00.3'],
  ['scram', 'scram 3.00.3'],
])('a %s account signs in without SSH, and a wrong password is then paused', async (authMode, trial) => {
  const deck = await scene({ authMode });
  expect(await deck.login()).toBe('ok');
  expect(await deck.trials()).toMatchObject({ trials: { [trial]: true } });
  for (let n = 0; n < 6; n++) expect(await deck.login(WRONG)).toBe('DDB-AUTH');
  expect([await deck.login(), allRejections().length, deck.ssh.logins()]).toEqual(['ok', 1, 0]);
  expect([deck.capture.shows(PASSWORD), deck.capture.shows(WRONG)]).toEqual([false, false]);
});

test.each([
  ['has no RSA login', 'sha256', lacksRsa, 'rsa 3.00.3'],
  ['reports a wrong password for RSA', 'sha256', misreads, 'rsa 3.00.3'],
  ['refuses SCRAM', 'scram', { fn: 'scramClientFinal', op: 'fail', to: 'No.' } as Rule, 'scram 3.00.3'],
])(
  'if the server %s, Deck tries once, pauses nothing and finds another safe way',
  async (_, authMode, rule, trial) => {
    const deck = await scene({ rules: [rule], authMode });
    expect(new Set(await Promise.all(Array.from({ length: 8 }, () => deck.login())))).toEqual(
      new Set(['ok']),
    );
    expect(await deck.trials()).toMatchObject({ trials: { [trial]: false } });
    for (let n = 0; n < 5; n++) {
      await restart();
      await boot();
      expect(await deck.login()).toBe('ok');
    }
    expect([allRejections(), deck.capture.shows(PASSWORD)]).toEqual([[], false]);
  },
);

test('wrong passwords do not fail the trial, and only the first is sent twice', async () => {
  const deck = await scene({});
  for (const given of [WRONG, `${WRONG}a`, `${WRONG}b`]) expect(await deck.login(given)).toBe('DDB-AUTH');
  expect([await deck.login(), await deck.login()]).toEqual(['ok', 'ok']);
  expect(await deck.trials()).toMatchObject({ trials: { 'rsa 3.00.3': true } });
});

test('without a tunnel, a mistyped password does not block the right one', async () => {
  const deck = await scene({ forwards: false });
  expect([await deck.login(WRONG), await deck.login()]).toEqual(['DDB-AUTH', 'ok']);
});

test('with no safe way, a new cluster gets no password until an administrator allows that', async () => {
  const deck = await scene({ rules: [misreads], forwards: false });
  for (let n = 0; n < 6; n++) expect(await deck.login()).toBe('DDB-AUTH');
  expect([allRejections(), deck.capture.shows(PASSWORD)]).toEqual([[], false]);
  expect(unsafeLogins(deck.id)).toEqual([{ address: host, way: 'blocked' }]);
  expect(await deck.review()).toMatchObject([{ rule: 'H-NET-03', severity: 'error' }]);
  await expect(deck.allowPlain({ ...anna, role: 'operator' })).rejects.toMatchObject({ code: 'HOST-WAY' });
  await deck.allowPlain();
  expect([await deck.login(), await deck.review(), deck.capture.shows(PASSWORD)]).toEqual(['ok', [], true]);
  expect(unsafeLogins(deck.id)).toEqual([{ address: host, way: 'plain' }]);
});

test('an existing cluster stays monitored, and never goes back once a safe way has worked', async () => {
  const deck = await scene({ rules: [lacksRsa], isOld: true });
  const { hostKey } = deck.ssh.target;
  await db().host.updateMany({ data: { hostKey: null } });
  expect([await deck.login(), unsafeLogins(deck.id)]).toEqual(['ok', [{ address: host, way: 'plain' }]]);
  await db().host.updateMany({ data: { hostKey } });
  forgetFailedTunnels();
  expect([await deck.login(), unsafeLogins(deck.id), deck.ssh.asked.length]).toEqual(['ok', [], 1]);
  await db().host.updateMany({ data: { hostKey: null } });
  expect(await deck.login()).toBe('DDB-UNENCRYPTED');
});

test.each([
  [true, 'ok'],
  [false, 'DDB-UNENCRYPTED'],
])(
  'with forwarding %s, a change of password ends as %s, and shows neither password',
  async (forwards, code) => {
    const deck = await scene({ forwards });
    expect(await deck.changePassword()).toBe(code);
    expect([deck.capture.shows(PASSWORD), deck.capture.shows('Next-pass-2028')]).toEqual([false, false]);
  },
);

test.each([
  [true, 'ok'],
  [false, 'DDB-UNENCRYPTED'],
])(
  'with forwarding %s, a user’s script with a password ends as %s, and keeps the variables',
  async (forwards, code) => {
    const deck = await scene({ forwards });
    const shell = await openShell('anna', deck.connect);
    const run = (script: string) => deck.outcome(runInShell(shell, 'anna', script));
    expect(await run('name = "made"')).toBe('ok');
    expect([await run('createUser(name, "Made-pass-2027")'), await run('name')]).toEqual([code, 'ok']);
    expect(deck.capture.shows('Made-pass-2027')).toBe(false);
  },
);
