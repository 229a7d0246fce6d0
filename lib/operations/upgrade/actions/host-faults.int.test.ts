// @needs hosts=0

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import * as hostFacts from '@/lib/cluster/installations/host-facts';
import * as images from '@/lib/cluster/installations/image';
import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as tables from '@/lib/cluster/installations/sessions/old-tables';
import { forbids } from '@/lib/core/findings/finding';
import { sha256 } from '@/lib/core/hashes/sha256';
import { atOnce } from '@/lib/testing/at-once';
import { put } from '@/lib/testing/local-cluster';
import { localDocker } from '@/lib/testing/local-docker';
import { outcome } from '@/lib/testing/outcome';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { checkUpgradeScript } from '../vendor-script/check-upgrade-script';
import { runUpgradeScript } from '../vendor-script/run-upgrade-script';
import { KNOWN_WORDS, scriptPathsOf } from '../vendor-script/upgrade-script';
import { checkPlugins } from './check-plugins';
import { checkUpgradeHost } from './check-upgrade';
import { probeData } from './probe-data';
import { oldImageFindings, switchImage } from './replace-image';
import { replacePrograms } from './replace-programs';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const cluster = { id: 'c1', name: 'demo' };
const old = { fileName: 'old.zip', version: '3.00.1', variant: '', sha256: 'x', binarySha256: sha256('old') };
const pkg = {
  id: 'p',
  fileName: 'new.zip',
  version: '3.00.2',
  variant: '',
  sha256: sha256('zip'),
  sizeBytes: 3,
};
const healthy = { missingTools: [], machine: 'x86_64', clockOffsetMs: 0, freeBytes: 100 };

/** Returns an installation of the old version, with the new one staged. */
function staged() {
  const dir = dirForTest('deck-upgrade-');
  const { server, manifest, ready } = newPathsOf(dir);
  const zip = `${dir}/.deck/new.zip`;
  put(`${dir}/.deck.json`, JSON.stringify({ cluster, package: old }));
  put(pathsOf({ dir }).binary, 'old');
  put(zip, 'zip');
  put(`${server}/dolphindb`, 'new');
  put(manifest, `${sha256('new')}  ./dolphindb\n`);
  put(ready, pkg.sha256);
  return { clusterId: 'c1', clusterName: 'demo', dir, zip, package: pkg };
}

const recordedVersion = ({ dir }) => JSON.parse(readFileSync(`${dir}/.deck.json`, 'utf8')).package.version;

function standIns(scripts: Record<string, string>) {
  const bin = dirForTest('deck-bin-');
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(`${bin}/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', `${bin}:${process.env.PATH}`);
}

test.each([
  ['no fault', 'done', {}],
  ['no recorded package', 'DEPLOY-OCCUPIED', { marker: { cluster } }],
  ['a missing tool', 'DEPLOY-TOOL-MISSING', { facts: { missingTools: ['unzip'] } }],
  ['too little space for the backup', 'BACKUP-NO-SPACE', { needBytes: 101 }],
])('the check of a host with %s ends with %s', async (_, code, { marker, facts, needBytes = 100 }) => {
  const at = staged();
  rmSync(newPathsOf(at.dir).ready);
  if (marker) put(`${at.dir}/.deck.json`, JSON.stringify(marker));
  vi.spyOn(hostFacts, 'quickFacts').mockResolvedValue({ ...healthy, ...facts });
  const args = { ...at, needBytes: 100, base: { dir: `${at.dir}/backups`, needBytes } };
  expect(await outcome(checkUpgradeHost.apply(atOnce(), args))).toBe(code);
});

test.each([
  [['mysql'], 'done'],
  [['mysql', 'kafka'], 'UPGRADE-PLUGIN-NOT-SHIPPED'],
])('if the package has only mysql, the check of the plugins %j ends with %s', async (names, code) => {
  const { dir } = staged();
  put(newPathsOf(dir).manifest, `${sha256('')}  ./plugins/mysql/PluginMySQL.txt\n`);
  expect(await outcome(checkPlugins.apply(atOnce(), { dir, names }))).toBe(code);
});

const full = 'echo "No space left on device" >&2; exit 1';

test.each([
  ['has room', 'done', {}],
  ['fills up while the files move', 'UPGRADE-NO-SPACE', { mv: full }],
  [
    'fills up while the files are flushed',
    'UPGRADE-NO-SPACE',
    { sync: `[ "$1" != --help ] || exec echo ' -f'; ${full}` },
  ],
])('if the disk %s, replacing the binaries ends with %s', async (_, code, programs) => {
  const args = staged();
  standIns({ sync: 'true', ...programs });
  expect(await outcome(replacePrograms.apply(atOnce(), args))).toBe(code);
  expect(recordedVersion(args)).toBe(code === 'done' ? pkg.version : old.version);
});

test.each([
  [36, 'done'],
  [28, 'UPGRADE-PROBE'],
])('if the test rows 1 to 8 add up to %i, the probe ends with %s', async (value, code) => {
  const session = { open: true, run: async () => ({ form: 'scalar', value }) };
  vi.spyOn(tables, 'onNode').mockImplementation((_id, _node, work) => work(session));
  vi.spyOn(tables, 'tablesNow').mockResolvedValue([]);
  const args = { clusterId: 'c1', nodes: [nodeArgs('d1')], database: 'dfs://probe' };
  expect(await outcome(probeData.apply(atOnce(), args))).toBe(code);
});

test.each([
  ['accepts', 'done', undefined],
  ['rejects', 'CONTAINER-COMPOSE', 'invalid compose project'],
])('switching the image of a project that Docker %s ends with %s', async (_, code, error) => {
  const at = staged();
  localDocker(at).error = error;
  vi.spyOn(images, 'imageIdOf').mockResolvedValue('a'.repeat(64));
  expect(await outcome(switchImage(atOnce(), at, at.dir, 'dolphindb:v1'))).toBe(code);
});

test.each([
  ['unchanged', [], old.binarySha256],
  ['another image now', ['ROLLBACK-PROGRAMS'], sha256('other')],
  ['gone', ['ROLLBACK-PROGRAMS'], undefined],
])('if the old image is %s, a rollback is blocked by %j', async (_, rules, id) => {
  const { dir } = staged();
  localDocker({ dir });
  vi.spyOn(images, 'pullIfMissing').mockResolvedValue(undefined);
  vi.spyOn(images, 'imageIdOf').mockResolvedValue(id);
  const findings = await oldImageFindings(atOnce(), { dir, project: dir }, { ...old, image: 'dolphindb:v1' });
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});

test.each([
  ['no fault', 'done', {}],
  ['a missing tool', 'DEPLOY-TOOL-MISSING', { facts: { missingTools: ['flock'] } }],
  ['another architecture', 'DEPLOY-ARCHITECTURE', { facts: { machine: 'aarch64' } }],
  ['other prompts', 'UPGRADE-SCRIPT-UNKNOWN', { words: KNOWN_WORDS.slice(1) }],
  ['no download URL', 'UPGRADE-SCRIPT-UNKNOWN', { url: '' }],
  ['no terminal description', 'DEPLOY-TOOL-MISSING', { clear: 'exit 1' }],
  ['a download that times out', 'UPGRADE-SCRIPT-NOT-THERE', { reply: { timedOut: true } }],
  ['a download that fails', 'UPGRADE-SCRIPT-NOT-THERE', { reply: { exitCode: 8 } }],
  ['a download of another size', 'UPGRADE-SCRIPT-NOT-THERE', { reply: { stdout: 'Content-Length: 4' } }],
])('the check of upgrade.sh with %s ends with %s', async (_, code, fault) => {
  const { facts, words = KNOWN_WORDS, clear = 'true', reply } = fault;
  const { url = 'http://127.0.0.1:9/DolphinDB_Linux64_V' } = fault;
  const args = { ...staged(), mode: 'online' };
  put(scriptPathsOf(args).script, [...words, url].join('\n'));
  standIns({ clear });
  vi.spyOn(hostFacts, 'quickFacts').mockResolvedValue({ ...healthy, ...facts });
  const ctx = atOnce();
  const { exec } = ctx.conn;
  ctx.conn.exec = async (command, options) =>
    command.includes('--spider')
      ? { exitCode: 0, stdout: 'Content-Length: 3', ...reply }
      : exec(command, options);
  expect(await outcome(checkUpgradeScript.apply(ctx, args))).toBe(code);
});

test.each([
  ['has ended', 'done', 'true'],
  ['still holds its lock', 'UPGRADE-SCRIPT-BUSY', 'exit 1'],
])('if an earlier upgrade.sh copied the files and %s, the step ends with %s', async (_, code, flock) => {
  const args = { ...staged(), mode: 'offline' };
  put(pathsOf(args).binary, 'new');
  put(scriptPathsOf(args).lock, '');
  standIns({ flock, sync: 'true' });
  expect(await outcome(runUpgradeScript.apply(atOnce(), args))).toBe(code);
  expect(recordedVersion(args)).toBe(code === 'done' ? pkg.version : old.version);
});

test.each([
  ['offline', true, []],
  ['online', false, []],
  ['online', true, ['UPGRADE-SCRIPT-DATA']],
])('upgrade.sh %s, with data among the binaries: %s, is blocked by %j', async (mode, hasData, rules) => {
  const args = { ...staged(), mode };
  if (hasData) put(`${pathsOf(args).programs}/local8848/storage/CHUNKS/prices/1`, 'rows');
  const findings = await runUpgradeScript.preflight(atOnce(), args);
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});
