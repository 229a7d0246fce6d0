// @needs hosts=0
import { expect, test } from 'vitest';
import { get, target, withApi } from '@/lib/testing/api-calls';
import { expectAudited, expectOutdatedRefused, loadSaveCases } from '@/lib/testing/saves';
import { allRequests } from './requests';

withApi();
const cases = await loadSaveCases();
const saves = [...allRequests].flatMap(([name, { replaces }]) => (replaces ? [name] : []));

test.each(saves)('%s saves nothing with an outdated version', async (name) => {
  const inputs = await cases[name](target);
  const version = await expectOutdatedRefused('ann', name, inputs);
  if (!allRequests.get(name).path) return;
  expect(JSON.stringify(await get(inputs.readAt))).toMatch(new RegExp(`[vV]ersion":"${version}"`));
});

test.each(saves)('%s audits its note, its values and its refusal', async (name) => {
  await expectAudited('ann', name, await cases[name](target));
});
