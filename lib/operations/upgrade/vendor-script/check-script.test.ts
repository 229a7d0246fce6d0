import { describe, expect, test } from 'vitest';
import type { UpgradeFacts } from '../checks/facts';
import { scriptChecks, scriptModeOf } from './check-script';

const facts = (arch: string) => ({ to: { version: '2.00.12.1', variant: '', arch } }) as UpgradeFacts;
const rules = (arch: string, mode?: 'online' | 'offline') =>
  scriptChecks(facts(arch), mode).map(({ rule, severity }) => `${rule} ${severity}`);

describe('an upgrade with upgrade.sh', () => {
  test('is blocked on a CPU architecture that the script does not support', () => {
    expect(rules('aarch64', 'offline')).toEqual(['V-UPG-08 error']);
    expect(rules('x86_64', 'offline')).toEqual([]);
    expect(rules('aarch64')).toEqual([]);
  });

  test('gives a warning in online mode, where the download lengthens the downtime', () => {
    expect(rules('x86_64', 'online')).toEqual(['UPGRADE-SCRIPT warning']);
  });

  test('has a script mode only for the two script methods', () => {
    expect((['own', 'rolling', 'script-online', 'script-offline'] as const).map(scriptModeOf)).toEqual([
      undefined,
      undefined,
      'online',
      'offline',
    ]);
  });
});
