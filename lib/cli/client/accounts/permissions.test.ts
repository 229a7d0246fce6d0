import { expect, test } from 'vitest';
import { run } from '@/lib/testing/verb-scene';
import type { ClientCommand } from '../context';
import { grant, revoke } from './permissions';

const reading = (allowed: boolean): object => ({ right: 'TABLE_READ', allowed, objects: ['dfs://a/t'] });

/** The account has `rights` until the first change, and none after it. */
async function printed(
  command: ClientCommand,
  rights: object[],
  more = {},
  verified = true,
): Promise<string> {
  const account = { name: 'zed', groups: [], rights, ...more };
  const accounts = { accounts: [account], groups: [] };
  const scene = await run(command, ['zed', 'writer'], {
    responses: { accounts, rights: { verified } },
    onRequest: (name) => name === 'rights' && Object.assign(account, { rights: [] }),
  });
  expect(scene.result).toBe(0);
  return scene.printed;
}

test.each([
  [[], 'Nothing changed, because zed has no such grant or denial of its own.\n'],
  [[reading(true)], 'Revoked from zed: TABLE_READ dfs://a/t\n'],
  [[reading(false)], 'No longer denied to zed: TABLE_READ dfs://a/t\n'],
])('revoke says what became of %j', async (rights, text) => {
  expect(await printed(revoke, rights)).toBe(text);
});

test('revoke does not say that nothing changed if the server cannot tell', async () => {
  const text = await printed(revoke, [], {}, false);
  expect(text).toContain('could not verify');
  expect(text).not.toContain('Nothing changed');
});

test.each([true, false])('grant says whether the account is disabled: %s', async (disabled) => {
  expect((await printed(grant, [], { disabled })).includes('zed is disabled')).toBe(disabled);
});
