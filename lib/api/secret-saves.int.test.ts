// @needs hosts=0
import { expect, test } from 'vitest';
import { differences } from '@/lib/core/changes/differences';
import { versionOf } from '@/lib/core/changes/versions';
import { db } from '@/lib/platform/db/client';
import { seal } from '@/lib/platform/secrets/seal';
import { target, withApi } from '@/lib/testing/api-calls';
import { asUser, currentValue, loadSaveCases, SECRET } from '@/lib/testing/saves';

withApi();
const cases = await loadSaveCases();

const save = async (name: string, fields: Record<string, unknown>): Promise<unknown> =>
  (await asUser('ann', name, { ...fields, version: versionOf(await currentValue('ann', name, fields)) }))
    .saved;

async function expectNoticed(name: string, first: Record<string, unknown>, secret: object): Promise<void> {
  const read = await save(name, first);
  const saved = await save(name, { ...first, ...secret });
  await expect(asUser('ann', name, { ...first, version: versionOf(read) })).rejects.toMatchObject({
    code: 'SAVE-OUTDATED',
  });
  expect(differences(read, saved).map(({ field }) => field)).toEqual([['secretMark']]);
  expect(JSON.stringify(saved)).not.toContain(SECRET);
  expect(JSON.stringify(await db().auditEntry.findMany())).not.toContain('secretMark');
}

test.each([
  ['updateChannel', { url: `http://127.0.0.1:9/${SECRET}-2` }],
  ['updateCredential', { password: `${SECRET}-2` }],
  ['updateOffsiteTarget', { secretKey: `${SECRET}-2` }],
  ['saveLdap', { secret: `${SECRET}-2` }],
  ['saveOidc', { secret: `${SECRET}-2` }],
])('%s is outdated once only a secret has changed', async (name, secret) => {
  await expectNoticed(name, (await cases[name](target)).first, secret);
});

test.each([
  ['updateChannel', { url: undefined }],
  ['updateOffsiteTarget', {}],
  ['saveLdap', { secret: '' }],
  ['saveOidc', { secret: '' }],
])('%s keeps its version when it keeps the secrets', async (name, kept) => {
  const { first } = await cases[name](target);
  const read = await save(name, first);
  expect(await save(name, { ...first, ...kept })).toEqual(read);
});

test('the version of audit forwarding follows its client key', async () => {
  const { first } = await cases.setAuditForwarding(target);
  const read = await save('setAuditForwarding', first);
  await db().syslogReceiver.updateMany({ data: { clientKeySealed: seal(SECRET, 'test') } });
  expect(differences(read, await currentValue('ann', 'setAuditForwarding', first))).toMatchObject([
    { field: ['secretMark'] },
  ]);
});
