// @needs hosts=0
import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import type { Duplex } from 'node:stream';
import { setImmediate as tick } from 'node:timers/promises';
import { createServer as createTlsServer } from 'node:tls';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { makeCertificate } from '@/e2e/simulator/certificates';
import { encode } from '@/e2e/simulator/codec';
import { string } from '@/e2e/simulator/script/values';
import { allowRetry } from '@/lib/core/access/login-guard';
import { closeAfter } from '@/lib/core/async/closing';
import { itemToken } from '@/lib/core/findings/consent';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { db } from '@/lib/platform/db/client';
import { openSession } from '@/lib/protocols/dolphindb/session';
import { setTunnel } from '@/lib/protocols/dolphindb/tunnel-hook';
import { openThrough } from '@/lib/protocols/ssh/dial';
import { json } from '@/lib/runs/store';
import { ok } from '@/lib/testing/dolphindb/fake-peer';
import { testPeer } from '@/lib/testing/dolphindb/peers';
import { anna } from '@/lib/testing/runs/plans';
import { restart, withDatabase } from '@/lib/testing/runs/with-database';
import { forwardingServer } from '@/lib/testing/ssh/server';
import { acceptCertificate, httpsAliases, listCertificates } from './certificates';
import { inventoryChanged } from './changes';
import { connectionProblems } from './connection-problems';
import { typedPassword } from './console-account';
import { startLoginGuard } from './rejected-logins';
import { RENEWAL_RULE, renewalOf } from './renewals';
import { startNodePolicies, withFoundCluster } from './session-policies';

const host = '127.0.0.1';
const publicKey = generateKeyPairSync('rsa', { modulusLength: 1024 })
  .publicKey.export({ type: 'spki', format: 'pem' })
  .toString();
const boot = async () => {
  await startLoginGuard();
  startNodePolicies();
};
withDatabase();
beforeEach(boot);

/** A node whose port serves TLS, plain connections or both; `logins` says how each password arrived. */
async function fakeNode() {
  const state = {
    keys: undefined as ReturnType<typeof makeCertificate> | undefined,
    servesPlain: true,
    reports: true,
    refusal: '',
    logins: [] as string[],
    maxAtOnce: 0,
  };
  let atOnce = 0;
  const behind = (transport: string) =>
    testPeer(async ({ text }) => {
      if (text === 'getConfig') return ok(encode(string(state.reports ? String(Boolean(state.keys)) : '')));
      if (text === 'version') return ok(encode(string('2.00.10 2023.07.18 LINUX x86_64')));
      if (text === 'getDynamicPublicKey') return ok(encode(string(publicKey)));
      if (text !== 'login') return { error: `Can't recognize function name ${text}` };
      state.logins.push(transport);
      state.maxAtOnce = Math.max(state.maxAtOnce, ++atOnce);
      for (let turn = 0; turn < 20; turn++) await tick();
      atOnce--;
      return state.refusal ? { error: state.refusal } : ok();
    });
  const plain = await behind('plain');
  const secure = await behind('tls');
  const relay = (from: Duplex, port: number) => {
    const to = connect(port, host).on('error', () => from.destroy());
    from
      .on('error', () => to.destroy())
      .pipe(to)
      .pipe(from);
  };
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .once('data', (first: Buffer) => {
        socket.pause().unshift(first);
        const isTls = first[0] === 0x16;
        if (isTls && state.keys)
          createTlsServer(state.keys, (inner) => relay(inner, secure.port)).emit('connection', socket);
        else if (!isTls && state.servesPlain) relay(socket, plain.port);
        else socket.destroy();
      }),
  );
  await once(server.listen(0, host), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const specWith = (enableHTTPS: boolean): ClusterSpec => ({
    ha: false,
    hosts: [],
    agentSettings: {},
    nodeSettings: [],
    nodes: [{ alias: 'c1', role: 'controller', host, port }],
    controllerSettings: { enableHTTPS: String(enableHTTPS) },
  });
  const id = `cluster-${port}`;
  return Object.assign(state, {
    id,
    site: `${host}:${port}`,
    specWith,
    async store(enableHTTPS: boolean) {
      const spec = json(specWith(enableHTTPS));
      const create = { id, name: id, spec, createdBy: 'anna', ...typedPassword(id, 'Secret-1', host) };
      await db().cluster.upsert({ where: { id }, create, update: { spec } });
      await inventoryChanged();
    },
    connect: () => openSession({ host, port, timeoutMs: 60_000 }),
    login: async (password = 'Secret-1') =>
      closeAfter(await openSession({ host, port, timeoutMs: 60_000 }), (session) =>
        session.login('admin', password, { timeoutMs: 60_000 }).then(
          () => 'ok',
          (error) => error.code,
        ),
      ),
  });
}

test.each([
  ['says so', { reports: true, servesPlain: true }],
  ['does not say so', { reports: false, servesPlain: true }],
  ['refuses plain connections', { reports: false, servesPlain: false }],
])(
  'a node that serves HTTPS without the setting in its config, and %s, receives the password over TLS',
  async (_, how) => {
    const node = Object.assign(await fakeNode(), how, { keys: makeCertificate('db.test') });
    expect(await node.login()).toBe('ok');
    await node.store(false);
    expect(await node.login()).toBe('ok');
    expect(node.logins).toEqual(['tls', 'tls']);
    expect(await httpsAliases({ id: node.id, spec: node.specWith(false) })).toEqual(['c1']);
    Object.assign(node, { keys: undefined, servesPlain: true });
    expect(await node.login()).toBe('DDB-UNENCRYPTED');
    expect(node.logins).toHaveLength(2);
  },
);

test('a changed certificate blocks login, even after a restart, until an administrator accepts that fingerprint', async () => {
  const node = Object.assign(await fakeNode(), { keys: makeCertificate('db.test') });
  await node.store(true);
  await node.login();
  await restart();
  await boot();
  // Signed, but not by an authority that Deck trusts.
  node.keys = makeCertificate(host, { signed: true });
  expect(await node.login()).toBe('DDB-CERTIFICATE');
  expect(await connectionProblems(node.id)).toMatchObject([{ kind: 'certificate-changed', subject: 'c1' }]);
  const accept = (fingerprint: string) =>
    acceptCertificate({ clusterId: node.id, sites: [node.site], fingerprint }, anna);
  await expect(accept('plain')).rejects.toMatchObject({ code: 'CERTIFICATE-MOVED' });
  await accept(new X509Certificate(node.keys.cert).fingerprint256);
  expect(await node.login()).toBe('ok');
  expect(node.logins).toEqual(['tls', 'tls']);
  expect(await connectionProblems(node.id)).toEqual([]);
});

test('a confirmed renewal allows that one change of certificate, and no other', async () => {
  const old = makeCertificate('db.test');
  const renewed = makeCertificate('db.test');
  const node = Object.assign(await fakeNode(), { keys: old });
  await node.store(true);
  await node.login();
  const print = ({ cert }: typeof old) => new X509Certificate(cert).fingerprint256;
  const accepted = [itemToken({ rule: RENEWAL_RULE }, renewalOf('c1', print(old), print(renewed)))];
  await db().run.create({
    data: {
      clusterId: node.id,
      kind: 'restart',
      status: 'succeeded',
      plan: {},
      requestedBy: 'anna',
      accepted,
    },
  });
  const outcomes: string[] = [];
  for (const keys of [makeCertificate('db.test'), undefined, old, renewed, old])
    outcomes.push(await Object.assign(node, { keys }).login());
  expect(outcomes).toEqual(['DDB-CERTIFICATE', 'DDB-UNENCRYPTED', 'ok', 'ok', 'DDB-CERTIFICATE']);
});

test('a node configured for HTTPS allows a plaintext login only while a restart is pending or after HTTPS is disabled', async () => {
  const node = await fakeNode();
  expect(await withFoundCluster(node.specWith(true), node.login)).toBe('DDB-UNENCRYPTED');
  await node.store(true);
  expect(await node.login()).toBe('DDB-UNENCRYPTED');
  await db().restartMark.create({
    data: { clusterId: node.id, alias: 'c1', revision: 2, since: new Date() },
  });
  await inventoryChanged();
  expect(await node.login()).toBe('ok');
  node.keys = makeCertificate('db.test');
  expect(await node.login()).toBe('ok');
  node.keys = undefined;
  expect(await node.login()).toBe('DDB-UNENCRYPTED');
  await node.store(false);
  expect(await node.login()).toBe('ok');
  expect(node.logins).toEqual(['plain', 'tls', 'plain']);
  expect(await listCertificates(node.id)).toEqual([]);
});

test('an open session follows the policy at the time of each login', async () => {
  const node = await fakeNode();
  await node.store(false);
  await closeAfter(await node.connect(), async (session) => {
    await session.login('admin', 'Secret-1');
    await node.store(true);
    await expect(session.login('admin', 'Secret-1')).rejects.toMatchObject({ code: 'DDB-UNENCRYPTED' });
  });
  expect(node.logins).toEqual(['plain']);
});

test('guest sessions pin a certificate, report another one, and notice its return', async () => {
  const node = await fakeNode();
  await node.store(true);
  const first = makeCertificate('db.test');
  const problems: number[] = [];
  for (const keys of [first, first, makeCertificate('db.test'), first]) {
    (await Object.assign(node, { keys }).connect()).close();
    problems.push((await connectionProblems(node.id)).length);
  }
  expect(problems).toEqual([0, 0, 1, 0]);
});

test('TLS and certificate pinning work inside an SSH tunnel', async () => {
  const node = Object.assign(await fakeNode(), { keys: makeCertificate('db.test') });
  const jump = await forwardingServer(host);
  setTunnel(({ host: address, port }, timeoutMs) =>
    openThrough(jump.target, { address, port }, { timeoutMs }),
  );
  onTestFinished(() => {
    setTunnel(async () => undefined);
    jump.close();
  });
  await node.store(true);
  expect(await node.login()).toBe('ok');
  node.keys = makeCertificate('db.test');
  expect(await node.login()).toBe('DDB-CERTIFICATE');
  expect([node.logins, jump.asked]).toEqual([['tls'], [node.site, node.site]]);
});

test.each(['The user name or password is incorrect.', 'The user admin is locked.'])(
  'logins to a cluster run one at a time, and “%s” blocks them, even after a restart, until a user allows a retry',
  async (refusal) => {
    const node = await fakeNode();
    await node.store(false);
    const many = async () => new Set(await Promise.all(Array.from({ length: 8 }, () => node.login())));
    expect([await many(), node.maxAtOnce]).toEqual([new Set(['ok']), 1]);
    Object.assign(node, { refusal, logins: [] });
    expect(await many()).toEqual(new Set(['DDB-AUTH']));
    await restart();
    await boot();
    expect(await many()).toEqual(new Set(['DDB-AUTH']));
    expect(node.logins).toHaveLength(1);
    expect(await connectionProblems(node.id)).toMatchObject([{ kind: 'login-rejected', subject: 'admin' }]);
    expect(JSON.stringify(await db().rejectedLogin.findMany())).not.toContain('Secret-1');
    node.refusal = '';
    expect(await node.login('Another-2')).toBe('ok');
    await allowRetry(node.id);
    expect(await node.login()).toBe('ok');
  },
);

test('a not-ready error from a node does not count as a rejected password', async () => {
  const node = Object.assign(await fakeNode(), { refusal: '<ControllerNotAvail>No leader.' });
  await node.store(false);
  expect([await node.login(), await node.login()]).toEqual(['DDB-NOT-READY', 'DDB-NOT-READY']);
  expect(node.logins).toHaveLength(2);
});
