// @needs unzip
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import iconv from 'iconv-lite';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { nodesByAlias, type ResolvedNode, resolveNodes } from '@/lib/cluster/records/resolve-nodes';
import { onHost as connected } from '@/lib/cluster/revisions/read-files';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { db } from '@/lib/platform/db/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import { CONFIG, id, withDeployed } from '@/lib/testing/configured';
import { outcome } from '@/lib/testing/outcome';
import { newSecret, planted, secretShapes } from '@/lib/testing/planted-secrets';
import { addresses, forgetStarts, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost, sandboxTarget, until } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { dirForTest } from '@/lib/testing/temp-dir';
import { admin, bert } from '@/lib/testing/world';
import { bundleOf, bundlePage, bundleZip, startBundle } from './bundles';
import type { BundleInput } from './schemas';
import { listTraces, takeStackTrace } from './stack-traces';
import { surveyNode } from './survey';
import { parseTrace, traceCommand } from './trace-command';
import { traceError } from './trace-errors';

const LOGS = '/opt/dolphindb/server/clusterDemo/log';
const TOOL = '/usr/local/bin/pstack';

withDeployed(sandboxSpec());

const put = (path: string, content: string | Buffer, how = '>') =>
  onHost(0, `echo ${Buffer.from(content).toString('base64')} | base64 -d ${how} ${path}`);

/** Collects a bundle, and checks that its zip holds exactly what the preview shows. */
async function collected(aliases: string[], range: BundleInput['range'] = { minutes: 60 }, clusterId = id) {
  await startBundle({ clusterId, aliases, range }, admin);
  await until(async () => bundleOf(clusterId, admin)?.state !== 'collecting', 'the bundle');
  const view = bundleOf(clusterId, admin) ?? expect.unreachable();
  expect(view.failure).toBeUndefined();
  const key = { clusterId, bundleId: view.id };
  const cwd = dirForTest('bundle');
  await writeFile(`${cwd}/b.zip`, (await bundleZip(key, admin)).body);
  const names = execFileSync('sh', ['-c', 'unzip -q b.zip && unzip -Z1 b.zip'], { cwd, encoding: 'utf8' });
  const files = Object.fromEntries(
    names
      .trim()
      .split('\n')
      .map((name) => [name, readFileSync(`${cwd}/${name}`, 'utf8')]),
  );
  const shown = view.files.map(({ path, pages }) => [
    path,
    Array.from({ length: pages }, (_, page) => bundlePage({ ...key, path, page }, admin).text).join(''),
  ]);
  expect(files).toEqual(Object.fromEntries(shown));
  return { files, key, gaps: view.gaps.map(({ path }) => path) };
}

describe('stack traces', () => {
  /** A debugger that really attaches, and never detaches. */
  const install = async (then: string) => {
    await put(
      TOOL,
      `#!/usr/bin/python3
import ctypes, os, signal, sys, time
pid = int(sys.argv[1])
if ctypes.CDLL(None).ptrace(16, pid, 0, 0): sys.exit('ptrace: Operation not permitted.')
${then}\n`,
    );
    await onHost(0, `chmod 755 ${TOOL}`);
  };
  const HANG = 'signal.signal(15, signal.SIG_IGN); os.kill(pid, signal.SIGSTOP); time.sleep(600)';
  const take = () => outcome(takeStackTrace({ clusterId: id, alias: 'datanode1', acceptPause: true }, admin));
  const target = async () => {
    const [node] = (await nodesByAlias(id, ['datanode1'])) as [ResolvedNode];
    const process =
      (await connected(node.hostId, (conn) =>
        surveyNode({ conn, signal: AbortSignal.timeout(30_000) }, node),
      )) ?? expect.unreachable();
    const isFree = async () =>
      /State:\t[RSD].*TracerPid:\t0/s.test(await onHost(0, `cat /proc/${process.pid}/status`));
    const run = async (command: string, user: 'root' | 'ops' = 'root', signal?: AbortSignal) => {
      const conn = await connectHost(await sandboxTarget(0, user), { timeoutMs: 30_000 });
      onTestFinished(() => conn.close());
      return traceError(
        node,
        process.pid,
        parseTrace((await conn.exec(command, { timeoutMs: 30_000, signal })).stdout),
      )?.code;
    };
    return { process, isFree, run };
  };
  afterAll(() => onHost(0, `rm -f ${TOOL}`));

  it('need a tool, are stored without strings, and leave the node running', async () => {
    expect(await take()).toBe('STACK-NO-TOOL');
    await install(`print('#0  0x01 in run (script=0x02 "${newSecret()}")')`);
    expect((await Promise.all([take(), take()])).sort()).toEqual(['STACK-BUSY', 'done']);
    expect(await (await target()).isFree()).toBe(true);
    expect(await listTraces(id)).toHaveLength(1);
    expect(JSON.stringify(await db().stackTrace.findMany())).not.toContain('Zq9');
    expect(await db().auditEntry.count({ where: { action: 'stack-trace.take' } })).toBe(2);
  });

  it('report a denied ptrace, and leave a reused pid alone', async () => {
    const { process, run } = await target();
    expect(await run(traceCommand(process), 'ops')).toBe('STACK-DENIED');
    expect(await run(traceCommand({ ...process, startedAt: '1' }))).toBe('STACK-NO-PROCESS');
  });

  it('release the node when the debugger hangs, even if Deck has gone', async () => {
    const { process, isFree, run } = await target();
    await install(HANG);
    expect(await run(traceCommand(process, 2))).toBe('STACK-TIMEOUT');
    expect(await isFree()).toBe(true);
    const cancel = new AbortController();
    const running = outcome(run(traceCommand(process, 5), 'root', cancel.signal));
    await until(async () => !(await isFree()), 'the debugger');
    cancel.abort();
    expect(await running).not.toBe('done');
    await until(isFree, 'the node to resume');
  });
});

describe('a support bundle', () => {
  it('has every part and none of the planted secrets', async () => {
    const known = Array.from({ length: 4 }, () => `${newSecret()}/"&${newSecret()}`);
    const [password = '', old, byHand, commented] = known;
    await createCredential({ name: 'other', username: 'x', kind: 'password', password, sudo: 'none' }, admin);
    const documents = [{ key: 'cluster.cfg', kind: 'cluster.cfg', text: `s3SecretAccessKey=${old}\n` }];
    await db().configRevision.create({
      data: {
        clusterId: id,
        number: 99,
        kind: 'change',
        status: 'discarded',
        documents,
        changes: [],
        restart: [],
        author: 'x',
      },
    });
    await put(`${CONFIG}/agent.cfg`, `\noauthClientSecret=${byHand}\n# dbPassword=${commented}\n`, '>>');
    const forms = known.flatMap((each) => [each, JSON.stringify(each), encodeURIComponent(each), btoa(each)]);
    const texts = [...forms.map((form) => `saw ${form}`), ...secretShapes.map(planted), 'last entry'];
    const now = await onHost(0, "date '+%F %T.%6N'");
    await put(`${LOGS}/datanode1.log`, texts.map((text) => `${now} <ERROR> :${text}\n`).join(''), '>>');
    const { id: runId } = await db().run.findFirstOrThrow();
    await db().runLog.createMany({
      data: texts.map((text, at) => ({ runId, seq: 100_000 + at, stream: 'out', text, at: new Date() })),
    });
    await db().runStep.updateMany({ where: { position: 0 }, data: { error: { texts } } });

    const { files } = await collected(['controller1', 'datanode1']);
    for (const [path, text] of Object.entries(files)) {
      expect(text.match(/.*(?:Zq9|WnE5).*/g), path).toBeNull();
      if (path.endsWith('.json')) expect(JSON.parse(text)).toBeTypeOf('object');
    }
    expect(files['nodes/datanode1/server.log']).toContain('last entry');
    expect(files[`config/${addresses[0]}${CONFIG}/agent.cfg`]).toContain('oauthClientSecret=***');
    for (const part of [
      'health.json',
      'leader/cluster.cfg',
      'facts.json',
      'deploy.log',
      'stack-',
      'process.txt',
    ])
      expect(Object.keys(files).join()).toContain(part);
  });

  it('of a standalone server is only for its maker, is audited and expires', async () => {
    const clusterId = await deployStandalone({ dir: '/opt/dolphindb-solo', port: 8948 });
    const aliases = (await resolveNodes(clusterId)).map(({ alias }) => alias);
    const { files, key } = await collected(aliases, undefined, clusterId);
    expect(Object.keys(files).join()).toMatch(/dolphindb\.cfg.*server\.log/);
    expect(bundleOf(clusterId, bert)).toBeNull();
    expect(await outcome(bundleZip(key, bert))).toBe('NOT-FOUND');
    expect(await outcome(bundleZip({ ...key, clusterId: id }, admin))).toBe('NOT-FOUND');
    expect(
      await db().auditEntry.count({
        where: { objectId: clusterId, action: { startsWith: 'support-bundle.' } },
      }),
    ).toBe(2);
    expect(await outcome(startBundle({ clusterId, aliases, range: { from: 2, to: 1 } }, admin))).toBe(
      'SUPPORT-RANGE',
    );
    const later = Date.now() + 3_600_000;
    const clock = vi.spyOn(Date, 'now').mockReturnValue(later);
    const expired = outcome(bundleZip(key, admin));
    clock.mockRestore();
    expect(await expired).toBe('NOT-FOUND');
  });

  it('reads rotated GBK logs in the host’s zone while the cluster is down, and lists what is missing', async () => {
    await forgetStarts();
    await onHost(
      0,
      'mv /etc/localtime /etc/localtime.kept; ln -s /usr/share/zoneinfo/Asia/Shanghai /etc/localtime',
    );
    onTestFinished(async () => void (await onHost(0, 'mv /etc/localtime.kept /etc/localtime')));
    const entry = (time: string, text: string) => `2024-01-05 ${time}:00.000000 <INFO> :${text}\n`;
    const wanted = [
      entry('08:10', '无法打开数据库目录\n  第二行'),
      entry('08:20', 'b'),
      entry('08:30', 'c'),
    ] as const;
    await put(
      `${LOGS}/datanode1.log.2.gz`,
      gzipSync(iconv.encode(entry('00:30', 'early') + wanted[0], 'gbk')),
    );
    await onHost(0, `touch -d 2024-01-05 ${LOGS}/datanode1.log.2.gz`);
    await put(`${LOGS}/20240105082500_datanode1.log`, wanted[1]);
    await put(`${LOGS}/datanode1.log`, wanted[2] + entry('09:30', 'late'));
    await db().host.updateMany({ where: { address: addresses[1] }, data: { port: 23 } });

    const { files, gaps } = await collected(['datanode1', 'datanode2'], {
      from: Date.UTC(2024, 0, 5),
      to: Date.UTC(2024, 0, 5, 1),
    });
    expect(files['nodes/datanode1/server.log']?.replace(/^#.*\n/, '')).toBe(wanted.join(''));
    expect(gaps).toEqual(expect.arrayContaining(['config/leader', 'nodes/datanode2']));
    expect(files['README.txt']).toContain('nodes/datanode2');
  });
});
