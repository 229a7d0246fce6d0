// @needs hosts=0 rsyslog
// @outside-core It needs a syslog server.
import { readFileSync } from 'node:fs';
import { afterEach, expect, test } from 'vitest';
import { jobStates } from '@/lib/core/scheduler/scheduler';
import { writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { rsyslog } from '@/lib/testing/rsyslog';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { forwardBatch, startAuditForwarding } from './forward';
import { forwardingView, saveReceiver, testReceiver } from './receiver';

const anna = { userName: '张三' };
let server: Awaited<ReturnType<typeof rsyslog>>;

withDatabase();
afterEach(async () => {
  await server.close();
  await db().syslogReceiver.deleteMany();
  await db().auditEntry.deleteMany();
});

const settings = (tls: boolean) => ({
  enabled: true,
  host: '127.0.0.1',
  port: server.port,
  sendHistory: false,
  tls,
  ca: server.cert,
  clientCert: server.cert,
  clientKey: server.key,
});
const write = (details = {}, outcome: 'ok' | 'begun' = 'ok') =>
  writeAudit(db(), anna, { action: 'cluster.script', outcome, details });
const ids = () => server.messages().map(({ entry }) => entry.id);

/** Whether the kernel holds data for the server that it has not read, on a connection that Deck has closed. */
const hasUnreadData = () =>
  new RegExp(`:${server.port.toString(16).padStart(4, '0')} \\S+ 08 \\w+:0*[1-9a-f]\\w`, 'i').test(
    readFileSync('/proc/net/tcp', 'utf8'),
  );

test.each([false, true])(
  'rsyslog parses entries with control characters, Unicode or oversized content (TLS: %s)',
  async (tls) => {
    server = await rsyslog({ tls });
    await write();
    await saveReceiver(settings(tls), anna);
    const script = 'a\n<13>1 forged "]\u0000 中文😀';
    const id = await write({ script });
    await write({ script: '长'.repeat(20_000), node: 'd1' });
    expect([await forwardBatch(), await forwardBatch()]).toEqual(['sent', 'idle']);
    await expect.poll(ids).toEqual([id - 1, id, id + 1]);
    expect(server.messages().slice(1)).toMatchObject([
      {
        priority: 'audit.notice',
        app: 'dolphindb-deck',
        msgid: 'cluster.script',
        data: `[meta sequenceId="${id}"]`,
        entry: { userName: '张三', details: { script } },
      },
      { entry: { truncated: true, details: { node: 'd1' } } },
    ]);
    expect(JSON.stringify([await db().syslogReceiver.findMany(), await forwardingView()])).not.toContain(
      'PRIVATE',
    );
  },
);

test('no entry is lost when the server is down, hangs, or dies with unread data in its socket', async () => {
  server = await rsyslog();
  await saveReceiver(settings(false), anna);
  const id = await write();
  server.freeze();
  const sending = forwardBatch();
  await expect.poll(hasUnreadData, { timeout: 10_000 }).toBe(true);
  await server.kill();
  expect([await sending, await forwardBatch()]).toEqual(['failed', 'failed']);
  expect(await forwardingView()).toMatchObject({
    backlog: 2,
    lastError: expect.stringContaining('ECONNREFUSED'),
  });
  await server.start();
  server.freeze();
  expect(await forwardBatch(600)).toBe('failed');
  await server.kill();
  await server.start();
  expect(await forwardBatch()).toBe('sent');
  await expect.poll(ids).toEqual([id - 1, id]);
  expect(await forwardingView()).toMatchObject({ backlog: 0, lastError: null });
});

test('past entries, an updated outcome and the entry for disabling forwarding all reach the server', async () => {
  server = await rsyslog();
  const id = await write({}, 'begun');
  await saveReceiver({ ...settings(false), sendHistory: true }, anna);
  await forwardBatch();
  await db().auditEntry.update({ where: { id }, data: { outcome: 'failed' } });
  expect([await forwardBatch(), await forwardBatch()]).toEqual(['sent', 'idle']);
  await saveReceiver({ ...settings(false), enabled: false }, anna);
  expect(await forwardBatch()).toBe('idle');
  await expect.poll(ids).toEqual([id, id + 1, id, id + 2]);
  expect(server.messages()[2]).toMatchObject({ priority: 'audit.warning', entry: { outcome: 'failed' } });
});

test('the start of a run is sent once as a notice, and no outcome is awaited', async () => {
  server = await rsyslog();
  await saveReceiver(settings(false), anna);
  const id = await write({ runId: 'r1' }, 'begun');
  await forwardBatch();
  await expect.poll(ids).toContain(id);
  expect(server.messages().at(-1)).toMatchObject({ priority: 'audit.notice', entry: { outcome: 'begun' } });
  expect(await db().syslogReceiver.findFirst()).toMatchObject({ unfinished: [] });
});

test('the connection test fails unless the client and the server trust each other’s certificates', async () => {
  server = await rsyslog({ tls: true });
  for (const [wrong, setting] of [
    [{ tls: false }, '“Use TLS”'],
    [{ ca: '' }, '“CA certificate”'],
    [{ clientCert: '', clientKey: '' }, '“Client certificate”'],
  ] as const)
    await expect(testReceiver({ ...settings(true), ...wrong }, anna)).rejects.toMatchObject({
      code: 'SYSLOG-FAILED',
      detail: { remedy: { en: expect.stringContaining(setting) } },
    });
  for (const wrong of [{ ca: 'text' }, { clientKey: '' }, { clientKey: server.cert }])
    await expect(saveReceiver({ ...settings(true), ...wrong }, anna)).rejects.toThrow('SYSLOG-CERTIFICATE');
  await testReceiver(settings(true), anna);
  await expect
    .poll(() => server.messages().map(({ msgid }) => msgid))
    .toEqual(['audit-forwarding.test', 'audit-forwarding.test']);
});

test('with line framing, a server that splits only at newlines gets each entry by itself', async () => {
  server = await rsyslog({ linesOnly: true });
  await saveReceiver({ ...settings(false), framing: 'line' }, anna);
  const id = await write({ script: 'a\nb' });
  expect(await forwardBatch()).toBe('sent');
  await expect.poll(ids).toEqual([id - 1, id]);
  expect(await forwardingView()).toMatchObject({ framing: 'line' });
});

test('the background job reports an undelivered batch with the setting to change, and recovers', async () => {
  server = await rsyslog();
  await saveReceiver(settings(false), anna);
  await server.kill();
  const job = startAuditForwarding();
  const state = () => jobStates().find(({ name }) => name === 'audit-forwarding');
  try {
    await expect.poll(() => state()?.lastError?.remedy?.en, { timeout: 10_000 }).toContain('“TCP port”');
    await server.start();
    job.runSoon();
    await expect.poll(() => state()?.health, { timeout: 10_000 }).toBe('ok');
  } finally {
    job.stop();
  }
});
