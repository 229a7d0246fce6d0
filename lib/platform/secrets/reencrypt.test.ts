import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decrypt, encrypt, secretMark } from './cipher';
import { reencrypt } from './reencrypt';

const from = randomBytes(32);
const to = randomBytes(32);

/** Every encrypted column, with the context that its writer uses for the row `7`. */
const CONTEXTS = {
  'Credential.passwordSealed': 'credential:7:password',
  'Credential.privateKeySealed': 'credential:7:privateKey',
  'Credential.passphraseSealed': 'credential:7:passphrase',
  'Credential.sudoPasswordSealed': 'credential:7:sudoPassword',
  'SignInProvider.secretSealed': 'sign-in-provider:7:secret',
  'ExternalIdentity.refreshTokenSealed': 'external-identity:7:refreshToken',
  'TwoFactor.secretSealed': 'two-factor:7:secret',
  'Cluster.consolePasswordSealed': 'cluster:7:consolePassword',
  'Cluster.nextPasswordSealed': 'cluster:7:consolePassword',
  'AlertChannel.secretSealed': 'alert-channel:7',
  'ChangeRequest.payloadSealed': 'change-request:7:payload',
  'SyslogReceiver.clientKeySealed': 'syslog-receiver:7:clientKey',
  'OffsiteTarget.secretSealed': 'offsite-target:7',
  'OffsiteTarget.encryptionKeySealed': 'offsite-target:7:encryptionKey',
  'PluginFile.contentSealed': 'plugin-file:7:content',
  'NodeLaunch.recordSealed': 'launch:c:h:agent1',
};

test.each(Object.entries(CONTEXTS))(
  '%s is re-encrypted with its own encryption context',
  (location, context) => {
    const [table = '', column = ''] = location.split('.');
    const { text } = reencrypt(
      {
        table,
        column,
        row: { id: '7', clusterId: 'c', hostId: 'h', alias: 'agent1' },
        text: encrypt(from, '密码', context),
      },
      from,
      to,
    );
    expect(decrypt(to, text, context)).toBe('密码');
  },
);

test('every encrypted column and every module that uses the key is on the key rotation checklist', () => {
  const models = readFileSync('prisma/schema.prisma', 'utf8').matchAll(/^model (\w+) \{([\s\S]*?)^\}/gm);
  const columns = [...models].flatMap(([, table, body = '']) =>
    [...body.matchAll(/^ +(\w+Sealed) /gm)].map(([, column]) => `${table}.${column}`),
  );
  expect(columns.sort()).toEqual(Object.keys(CONTEXTS).sort());
  const writers = readdirSync('lib', { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test)\.ts$/.test(name) && !/testing|generated/.test(name))
    .filter((name) => /\b(seal|derivedKey)\(/.test(readFileSync(`lib/${name}`, 'utf8')));
  expect(writers.sort()).toEqual([
    'alerts/channels/channels.ts',
    'change-control/store.ts',
    'cluster/installations/launch/store.ts',
    'cluster/records/console-account.ts',
    'cluster/records/rejected-logins.ts',
    'identity/auth/session-cookie.ts',
    'identity/sign-in/secrets.ts',
    'inventory/hosts/credentials.ts',
    'inventory/hosts/store-password.ts',
    'inventory/plugins/store.ts',
    'platform/db/check-key.ts',
    'platform/secrets/seal.ts',
    'platform/secrets/sealed-values.ts',
    'platform/syslog/receiver.ts',
    'table-backups/offsite-storage/targets.ts',
    'workspace/accounts/disabled-proof.ts',
    // In memory only.
    'workspace/query/own-account.ts',
  ]);
});

test('a secret’s mark changes when it is entered again, so it cannot confirm a guess', () => {
  const mark = () => secretMark(encrypt(from, 'Opal9', 'credential:7:password'));
  expect(mark()).not.toBe(mark());
});

test('a value inside a JSON column is re-encrypted', () => {
  const context = 'cluster:7:disabledAccounts';
  const text = JSON.stringify([{ proof: encrypt(from, 'Opal9', context) }]);
  const again = reencrypt({ table: 'Cluster', column: 'disabledAccounts', row: { id: '7' }, text }, from, to);
  expect(decrypt(to, JSON.parse(again.text)[0].proof, context)).toBe('Opal9');
});

test('the password of a URL in a config file is re-encrypted', () => {
  const context = 'parameter:url-password';
  const text = JSON.stringify({ text: `kafkaUrl=x://u:deck-sealed:${encrypt(from, 'Opal9', context)}@h` });
  const again = reencrypt({ table: 'ConfigRevision', column: 'documents', row: { id: '7' }, text }, from, to);
  expect(decrypt(to, /deck-sealed:(.*)@h/.exec(again.text)?.[1] ?? '', context)).toBe('Opal9');
});
