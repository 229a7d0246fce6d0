import { expect, test } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { hasFingerprint } from './fingerprint';
import type { ExaminedIntent } from './intent';

test('an approved stop stays valid when its plan gains the check of the majority', () => {
  const stored = sha256(JSON.stringify({ node: 'controller1' }));
  const stopOf = (node: string) =>
    ({ work: () => ({ node, majority: { controllers: [], nodes: [] } }) }) as unknown as ExaminedIntent;
  expect(hasFingerprint(stopOf('controller1'), stored)).toBe(true);
  expect(hasFingerprint(stopOf('controller2'), stored)).toBe(false);
});

test('an approved config change stays valid when its log gains the nodes that need no restart', () => {
  const args = { revisionId: 'r', restart: ['a'] };
  const subject = { work: () => ({ args: { ...args, online: ['a'] } }) } as unknown as ExaminedIntent;
  expect(hasFingerprint(subject, sha256(JSON.stringify({ args })))).toBe(true);
});
