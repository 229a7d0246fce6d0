// @needs hosts=1

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { verifyPassword } from 'better-auth/crypto';
import { beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { query, unpackRelease } from '@/e2e/compatibility/fixtures';
import { encrypt, newKeyText } from '@/lib/platform/secrets/cipher';
import { builtCommand } from '@/lib/testing/built-command';
import { dirForFile, dirForTest } from '@/lib/testing/temp-dir';
import { version } from '@/package.json';

const main = await builtCommand();
const template = dirForFile('deck-template-');
let work: string;
let data: string;

function deck(line: string, { env = {}, input = '' } = {}) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...line.split(' ')], {
    cwd: work,
    input,
    encoding: 'utf8',
    env: { PATH: process.env.PATH, HOME: work, NODE_ENV: 'production', ...env },
  });
  return { status, output: stdout + stderr };
}
const ends = (status: number, words: string) => ({ status, output: expect.stringContaining(words) });
const keyOf = (dir: string) => readFileSync(path.join(dir, 'key'), 'utf8');
const sealed = (dir: string) => query(dir, 'SELECT passwordSealed FROM Credential');

/** Simulates a running Deck: it holds the lock, has a commit that is only in the WAL, and has an open transaction. */
async function running() {
  const code = `import Database from 'libsql'; import { lockDirectory } from './server/database/lock.mjs';
    lockDirectory(${JSON.stringify(data)}); globalThis.kept = new Database(${JSON.stringify(`${data}/deck.db`)});
    kept.exec("PRAGMA journal_mode=WAL; UPDATE User SET name = 'committed'; BEGIN; UPDATE User SET name = 'open'");
    console.log('up'); process.stdin.resume();`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', code], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill());
  await once(child.stdout, 'data');
}

beforeAll(() => {
  unpackRelease('0582a1a', template);
  const migrate = path.join(main, '../../server/database/migrate.mjs');
  expect(spawnSync(process.execPath, [migrate, `${template}/deck.db`]).status).toBe(0);
});
beforeEach(() => {
  work = dirForTest('deck-commands-');
  data = path.join(work, 'data');
  cpSync(template, data, { recursive: true });
});

describe('backup and restore', () => {
  test('a backup of a running Deck contains the committed data, the key and the packages', async () => {
    const upload = `packages/${'a'.repeat(64)}.zip`;
    mkdirSync(`${data}/packages`, { recursive: true });
    writeFileSync(`${data}/${upload}`, 'package');
    await running();
    const saved = deck('backup b.zip --data data');
    expect(saved).toEqual(ends(0, 'includes the key'));
    expect(saved).toEqual(ends(0, 'Saved Deck itself'));
    expect(statSync(`${work}/b.zip`).mode & 0o777).toBe(0o600);
    expect(deck('backup b.zip --data data')).toEqual(ends(2, 'already exists'));
    expect(deck('restore b.zip --data data --force')).toEqual(ends(1, 'another Deck'));
    expect(deck('rotate-key --data data')).toEqual(ends(1, 'another Deck'));

    expect(deck('restore b.zip --note CHG-6')).toEqual(ends(0, 'Restored'));
    const other = `${work}/.local/share/dolphindb-deck`;
    expect(query(other, 'SELECT DISTINCT name FROM User')).toEqual([{ name: 'committed' }]);
    expect(
      query(other, "SELECT details ->> 'note' AS note FROM AuditEntry WHERE action = 'deck.restore'"),
    ).toEqual([{ note: 'CHG-6' }]);
    expect([keyOf(other), readFileSync(`${other}/${upload}`, 'utf8')]).toEqual([keyOf(data), 'package']);
  });

  test('restore changes nothing with a damaged backup, no key or no --force, and keeps the database it replaces', () => {
    deck('backup b.zip --data data');
    deck('backup keyless.zip --data data --no-key');
    const bytes = readFileSync(`${work}/b.zip`);
    writeFileSync(`${work}/cut.zip`, bytes.subarray(0, 5000));
    writeFileSync(`${work}/changed.zip`, Buffer.from(bytes).fill(7, 3000, 3010));
    writeFileSync(`${data}/deck.db`, 'a damaged database');
    writeFileSync(`${data}/key`, newKeyText());
    expect(deck('restore b.zip --data data')).toEqual(ends(1, '--force'));
    expect(deck('restore cut.zip --data data --force')).toEqual(ends(1, 'is damaged'));
    expect(deck('restore changed.zip --data data --force --lang zh')).toEqual(ends(1, '已损坏'));
    expect(deck('restore keyless.zip --data data --force')).toEqual(
      ends(1, 'this backup needs the encryption key'),
    );
    expect(readFileSync(`${data}/deck.db`, 'utf8')).toBe('a damaged database');

    expect(deck('restore b.zip --data data --force')).toEqual(ends(0, 'Only admin can sign in'));
    expect([sealed(data), keyOf(data)]).toEqual([sealed(template), keyOf(template)]);
    const aside = readdirSync(data).find((name) => name.startsWith('replaced-'));
    expect(readFileSync(`${data}/${aside}/deck.db`, 'utf8')).toBe('a damaged database');
  });

  test('backs up the old database before a migration, and stops if the backup fails', () => {
    const old = unpackRelease('dfec42a', `${work}/old`);
    const migrations = (dir: string) => query(dir, 'SELECT migration_name FROM _prisma_migrations');
    writeFileSync(`${work}/file`, '');
    const env = { DECK_BACKUP_DIR: `${work}/file/backups` };
    expect(deck('rotate-key --data old', { env })).toEqual(ends(1, 'could not be backed up'));
    const [, file] = /backed up to (\S+\.zip)/.exec(deck('rotate-key --data old').output) ?? [];
    expect(deck(`restore ${file} --data back`).status).toBe(0);
    expect(migrations(`${work}/back`)).toHaveLength(5);
    expect(migrations(old).length).toBeGreaterThan(5);
  });
});

describe('rotate-key', () => {
  test('leaves no value encrypted with the old key in the database, and keeps the old external key for older backups', () => {
    const env = { DECK_KEY_FILE: `${work}/key` };
    renameSync(`${data}/key`, env.DECK_KEY_FILE);
    const old = readFileSync(`${data}/deck.db`, 'latin1').match(/v1\.[\w+/]{16}\./g) ?? [];
    expect(old.length).toBeGreaterThan(4);
    expect(deck('rotate-key --data data')).toEqual(ends(1, 'DECK_KEY_FILE'));
    const [, kept = ''] = /old key is in (\S+)\. /.exec(deck('rotate-key --data data', { env }).output) ?? [];
    expect(readFileSync(kept, 'utf8')).toBe(keyOf(template));
    const after = readFileSync(`${data}/deck.db`, 'latin1');
    expect(old.filter((value) => after.includes(value))).toEqual([]);
    expect(deck('backup --data data', { env })).toEqual(ends(0, 'does not include the key'));
  });

  test('stops without changes if a value in any column cannot be decrypted', () => {
    const value = encrypt(Buffer.from(keyOf(data), 'base64'), 'secret', 'a context of a later version');
    query(data, `UPDATE Host SET name = name || ' ${value}' RETURNING id`);
    expect(deck('rotate-key --data data')).toEqual(ends(1, 'Host.name'));
    expect([sealed(data), keyOf(data)]).toEqual([sealed(template), keyOf(template)]);
    expect(deck('rotate-key --data data --force')).toEqual(ends(0, 'Host.name'));
  });

  test('recovers from an interruption between the commit and replacing the key file', () => {
    deck('rotate-key --data data');
    renameSync(`${data}/key`, `${data}/key.next`);
    writeFileSync(`${data}/key`, keyOf(template));
    expect(deck('rotate-key --data data')).toEqual(ends(0, 'new key'));
    expect(existsSync(`${data}/key.next`)).toBe(false);
  });

  test.skipIf(process.getuid?.() !== 0)('keeps the files owned by the service user when run as root', () => {
    chownSync(data, 1234, 1234);
    expect(deck('rotate-key --data data --note CHG-7').status).toBe(0);
    expect(
      query(data, 'SELECT action, CAST(details AS TEXT) AS details FROM AuditEntry ORDER BY id DESC LIMIT 1'),
    ).toEqual([{ action: 'deck.rotate-key', details: '{"note":"CHG-7"}' }]);
    const owners = readdirSync(data, { recursive: true }).map((name) => statSync(`${data}/${name}`).uid);
    expect([...new Set(owners)]).toEqual([1234]);
  });
});

test('reset-password sets the password from standard input', async () => {
  expect(deck('reset-password nobody --data data')).toEqual(ends(2, 'no user nobody'));
  expect(deck('reset-password vera --data data', { input: 'short\n' })).toEqual(ends(1, 'characters'));
  expect(deck('reset-password Vera --data data', { input: '新的密码-long-enough\r\n' }).status).toBe(0);
  const [row] = query(
    data,
    "SELECT password FROM Account JOIN User ON userId = User.id WHERE username = 'vera'",
  );
  expect(await verifyPassword({ hash: row?.password ?? '', password: '新的密码-long-enough' })).toBe(true);
  expect(
    query(
      data,
      "SELECT objectName, outcome FROM AuditEntry WHERE userName LIKE 'reset-password%' ORDER BY id",
    ),
  ).toEqual([
    { objectName: 'nobody', outcome: 'refused' },
    { objectName: 'vera', outcome: 'refused' },
    { objectName: 'vera', outcome: 'ok' },
  ]);
});

test('approval-off keeps the freeze, needs a reason, and is audited and announced', () => {
  const [{ id, name } = {}] = query(data, 'SELECT id, name FROM Cluster');
  const windows = [{ days: [1], from: '09:00', to: '15:00' }];
  const rules = { approval: true, lockDirect: true, timeZone: 'UTC', windows, exceptions: [] };
  query(
    data,
    `INSERT INTO ChangePolicy (clusterId, rules) VALUES ('${id}', '${JSON.stringify(rules)}') RETURNING 1`,
  );
  query(
    data,
    "INSERT INTO AlertChannel (id, name, kind, config, severity, updatedAt) VALUES ('pager', 'pager', 'webhook', '{}', 'critical', '2026-01-01T00:00:00.000+00:00') RETURNING 1",
  );
  expect(deck(`approval-off ${name} --data data`)).toEqual(ends(2, '--reason'));
  expect(deck('approval-off nothing --reason INC-7 --data data')).toEqual(ends(2, 'no cluster nothing'));
  expect(deck(`approval-off ${name} --reason INC-7 --data data`)).toEqual(ends(0, 'approval is off'));
  expect(JSON.parse(query(data, 'SELECT rules FROM ChangePolicy')[0]?.rules ?? '')).toEqual({
    ...rules,
    approval: false,
  });
  expect(query(data, "SELECT userName, details FROM AuditEntry WHERE action = 'change.emergency'")).toEqual([
    { userName: expect.stringContaining('command line'), details: '{"reason":"INC-7"}' },
  ]);
  expect(query(data, "SELECT content FROM Announcement WHERE channelId = 'pager'")).toEqual([
    { content: expect.stringContaining('Reason: INC-7') },
  ]);
});

test('service prints a systemd unit with the given settings correctly quoted', () => {
  const { output } = deck('service --port 443', {
    env: { DECK_BACKUP_DIR: 'my 100% "safe"', DECK_NEW_KEY: '1' },
  });
  expect(output.split('\n')).toEqual(
    expect.arrayContaining([
      'Environment=DECK_DATA=/var/lib/deck',
      `Environment="DECK_BACKUP_DIR=${work}/my 100%% \\"safe\\""`,
      `ExecStart=${process.execPath} ${main} serve`,
      'AmbientCapabilities=CAP_NET_BIND_SERVICE',
    ]),
  );
  expect(output).not.toContain('DECK_NEW_KEY');
});

test('reports usage errors and creates no files', () => {
  expect(deck('--version')).toEqual({ status: 0, output: `${version}\n` });
  expect(deck('backup --dir data')).toEqual(ends(2, 'does not take --dir'));
  expect(deck('backup --data elsewhere')).toEqual(ends(2, 'no Deck database'));
  expect(deck('restore missing.zip')).toEqual(ends(2, 'no such file'));
  expect(deck(`serve --data ${path.dirname(main)}/data`)).toEqual(ends(2, "inside Deck's installation"));
  expect(readdirSync(work)).toEqual(['data']);
});
