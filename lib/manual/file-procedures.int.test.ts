// @needs hosts=0
// Follows the advice to copy, move or delete files by hand, in scratch directories.
import { execSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { KEY_FILES } from '@/lib/cluster/backup-files/manifest';
import { lockCommand, lockedTest } from '@/lib/cluster/installations/executable-lock';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { nodesIn } from '@/lib/cluster/records/layout';
import { hasHold, holdServices } from '@/lib/cluster/rollout/hold';
import { sha256 } from '@/lib/core/hashes/sha256';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { startFileWatches } from '@/lib/health/probes/start-files';
import { replaceFile } from '@/lib/operations/configure/replace-file';
import { fileText } from '@/lib/operations/configure/verify-base';
import { targetFindings } from '@/lib/operations/metadata-backup/restore-links';
import { takeBackup } from '@/lib/operations/metadata-backup/take-backup';
import { clustersIn } from '@/lib/operations/take-over/clusters';
import { validate } from '@/lib/operations/take-over/view';
import { db } from '@/lib/platform/db/client';
import { homeOf, localCluster, put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { writePoint } from '@/lib/testing/restore-point-files';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { agent, host, run, severalServers } from '@/lib/testing/seen-hosts';
import { dirForTest } from '@/lib/testing/temp-dir';

withDatabase();
afterEach(() => db().cluster.deleteMany());

const sh = (command: string, cwd?: string) => execSync(command, { cwd, encoding: 'utf8', stdio: 'pipe' });
const read = (path: string) => readFileSync(path, 'utf8');
const BOTH = ['docs', 'docs/zh'];

test('Health is content once lost keys are copied from a backup, and a lost library from elsewhere', async () => {
  const cluster = await localCluster(defaultHaSpec([{ name: 'P1', address: '127.0.0.1' }]));
  const [at] = cluster.installations;
  const { alias } = nodesIn(at).find(({ role }) => role === 'controller');
  const keys = `${homeOf({ ...at, alias })}/keys`;
  const library = `${pathsOf(at).programs}/libDolphinDB.so`;
  for (const path of [library, ...KEY_FILES.map((name) => `${keys}/${name}`)]) put(path, 'good');
  const watches = await startFileWatches(cluster);
  const lost = () => watches.flatMap((watch) => watch.findings(sh(`${watch.command}; true`)));
  for (const watch of watches) await watch.read(sh(`${watch.command}; true`));
  await cluster.stop();
  const place = `${at.dir}/.deck/backups/b1`;
  const items = [{ key: `${alias}.keys`, kind: 'keys', alias, path: keys, only: KEY_FILES }];
  const backup = { id: 'b1', clusterId: cluster.id, clusterName: 'c', consistency: 'stopped', version: 'v' };
  await takeBackup.apply(localContext(), { ...backup, dir: at.dir, place, items });

  sh(`rm ${keys}/* && mv ${library} ${at.dir}`);
  const [ofKeys, ofLibrary] = lost();
  expect([ofKeys.rule, ofLibrary.rule]).toEqual(['START-KEYS-GONE', 'START-LIBRARY-GONE']);
  const saved = /files\/\S+/.exec(ofKeys.remedy.en)[0];
  for (const path of ofKeys.seen.split('\n')) sh(`cp ${place}/${saved}/$(basename ${path}) ${path}`);
  sh(`cp ${at.dir}/libDolphinDB.so ${ofLibrary.seen}`);
  expect(lost()).toEqual([]);
});

test.each(BOTH)('the steps in %s release a host from maintenance without Deck', async (docs) => {
  const dir = dirForTest('deck-lock-');
  const { binary } = pathsOf({ dir });
  sh(`mkdir -p ${dirname(binary)}; cp /bin/true ${binary}; ${lockCommand(binary)}`);
  await holdServices.apply(localContext(), { dir });
  expect(() => sh(binary)).toThrow();
  const steps = /^1\. .*`(chmod .*)`.*\n2\. .*`(.*)`.*\n3\. .*`(.*)`/m;
  const [, chmod, mode, hold] = steps.exec(read(`${docs}/change/host-maintenance.md`));
  sh(`${chmod} && rm ${mode} ${dir}/${hold}`, dirname(binary));
  expect(sh(`${binary} && ! ${lockedTest(binary)} && echo free`)).toBe('free\n');
  expect(await hasHold(localContext(), dir)).toBe(false);
});

test.each(BOTH)('the commands in %s copy a restore point, and notice a changed file', (docs) => {
  const root = dirForTest('deck-point-');
  writePoint(`${root}/point`, 1, { 'data/a/b c': 'rows' });
  const commands = /```\n( +cp -a [^`]+)```/
    .exec(read(`${docs}/backup/table-restore.md`))[1]
    .replace(/\/backup\/\S+/, `${root}/point`);
  expect(sh(commands.replaceAll('/data/restore', `${root}/first`))).toBe('');
  put(`${root}/point/data/a/b c`, 'other');
  expect(() => sh(commands.replaceAll('/data/restore', `${root}/second`))).toThrow();
});

test('a deleted config file comes back from the newest directory in .deck-backup', async () => {
  const dir = dirForTest('deck-config-');
  const file = { hostId: 'h1', host: 'h1', key: 'agent.cfg', path: `${dir}/agent.cfg` };
  put(file.path, 'a=0\n');
  for (const backup of ['1', '2']) {
    const change = { backup, text: `a=${backup}\n`, baseHash: sha256(read(file.path)) };
    await replaceFile.apply(localContext(), { ...file, ...change, clusterId: 'c1' });
  }
  rmSync(file.path);
  expect(await outcome(fileText(localContext(), file))).toBe('CONFIG-NO-FILE');
  sh('cp .deck-backup/$(ls .deck-backup | tail -n 1)/agent.cfg .', dir);
  expect(await fileText(localContext(), file)).toBe('a=1\n');
});

test('the printed command restores a file behind a link that Deck may not write to', async () => {
  const dir = dirForTest('deck-link-');
  const place = `${dir}/.deck/backups/b1`;
  const item = { key: 'shared', kind: 'configuration', path: `${dir}/disk/etc`, only: ['a.cfg'] };
  put(`${item.path}/a.cfg`, 'saved');
  const args = {
    id: 'b1',
    dir,
    place,
    clusterId: 'c1',
    clusterName: 'c',
    consistency: 'stopped',
    version: 'v',
  };
  await takeBackup.apply(localContext(), { ...args, items: [item] });
  const items = JSON.parse(read(`${place}/manifest.json`)).items.map((each) => ({
    ...each,
    linkOf: 'other',
  }));
  // Root may write anywhere, except below a file.
  sh('rm -r disk; touch disk', dir);
  const [closed] = await targetFindings(localContext(), args, items);
  sh(`rm disk; ${/as root on \S+: (.*)/.exec(closed.remedy.en)[1]}`, dir);
  expect(read(`${item.path}/a.cfg`)).toBe('saved');
  expect(await targetFindings(localContext(), args, items)).toEqual([]);
});

const remedyOf = (rule: string, hosts) =>
  validate(clustersIn(hosts)[0], { hosts, others: [], known: [] }).find((each) => each.rule === rule).remedy
    .en;

test('the printed command releases a host that another Deck has held', async () => {
  const dir = `${dirForTest('deck-held-')}/ddb`;
  await holdServices.apply(localContext(), { dir });
  const hosts = severalServers({ dir });
  hosts[1].files[`${dir}/.deck/hold`] = '';
  sh(/: (rm .*)/.exec(remedyOf('TAKE-HELD', hosts))[1]);
  expect(await hasHold(localContext(), dir)).toBe(false);
});

test('the printed commands start another cluster’s agent from its own binaries, with its data in place', () => {
  const dir = dirForTest('deck-shared-');
  const server = `${dir}/server`;
  const work = `${server}/test`;
  put(`${work}/data/rows`, '');
  sh(`printf '#!/bin/sh\\necho "$0 $PWD $*"' > dolphindb; chmod +x dolphindb`, server);
  const [first, ...rest] = severalServers({ dir });
  const other = run(server, work, agent);
  const config = 'localSite=10.0.0.1:9901:other\ncontrollerSite=10.0.0.9:9900:another\n';
  const both = host(1, [...first.processes, other], { ...first.files, [`${work}/config/agent.cfg`]: config });
  const commands = remedyOf('TAKE-SHARED', [both, ...rest]).match(/^(mkdir|cd) .*/gm);
  sh(`${commands.join('\n')}\nwait`);
  expect(read(`${work}/agent.nohup`)).toBe(`${server}-${other.pid}/dolphindb ${work} ${agent}\n`);
  expect(existsSync(`${server}-${other.pid}/test`)).toBe(false);
});
