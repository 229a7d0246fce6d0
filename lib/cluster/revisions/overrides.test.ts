import { expect, test } from 'vitest';
import { overridesIn, withOverrides } from './overrides';

test('only command-line options that a config file could set count as overrides, and secrets are masked', () => {
  const line =
    './dolphindb -console 0 -mode agent -config a.cfg -script x.dos -maxMemSize 4 -metricsToken hunter2';
  expect(overridesIn('a1', line.split(' '))).toEqual([
    { alias: 'a1', name: 'maxMemSize', value: '4' },
    { alias: 'a1', name: 'metricsToken', value: '***' },
  ]);
});

test('an overridden change needs no restart and is not offered online, only on the node with the override', () => {
  const option = { alias: 'c1', name: 'maxMemSize', value: '4' };
  const effect = {
    restart: ['c1', 'c2'].map((alias) => ({ alias, names: ['maxMemSize'] })),
    online: [{ name: 'maxMemSize', value: '6', aliases: ['c1', 'c2'] }],
  };
  expect(withOverrides(effect, [option])).toEqual({
    restart: [{ alias: 'c2', names: ['maxMemSize'] }],
    online: [{ name: 'maxMemSize', value: '6', aliases: ['c2'] }],
    overridden: [option],
  });
});
