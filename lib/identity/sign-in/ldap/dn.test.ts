import { expect, test } from 'vitest';
import { isDn, normalDn } from './dn';

test.each([
  ['CN=Deck Admins,OU=Groups,DC=bank,DC=test', 'cn=deck  admins, ou=groups , dc = bank,dc=test'],
  ['cn=Risk\\, Asia,dc=test', 'cn=Risk\\2C Asia,dc=test'],
  ['cn=运维组,dc=test', 'cn=\\E8\\BF\\90\\E7\\BB\\B4\\E7\\BB\\84,dc=test'],
])('%s is the same DN as %s', (one, other) => {
  expect(normalDn(one)).toBe(normalDn(other));
});

test('a name cannot imitate another DN with an escaped comma', () => {
  expect(normalDn('cn=admins\\,ou=groups,dc=test')).not.toBe(normalDn('cn=admins,ou=groups,dc=test'));
});

test.each(['', 'admins', 'bank.test', 'cn=a,', 'cn=a,b', 'cn=a，dc=b,'])('“%s” is not a valid DN', (text) => {
  expect(isDn(text)).toBe(false);
});
