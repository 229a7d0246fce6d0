import { expect, test } from 'vitest';
import { parseFilter } from './filter';

test('escaped UTF-8 bytes in a filter are decoded to characters', () => {
  expect(parseFilter('(ou=\\e8\\bf\\90\\e7\\bb\\b4\\28)')).toMatchObject({ value: '运维(' });
});

test('Active Directory’s matching rules are accepted', () => {
  const filter = '(&(objectClass=user)(!(userAccountControl:1.2.840.113556.1.4.803:=2)))';
  expect(parseFilter(filter).toString()).toBe(filter);
});

test.each(['', '(&(a=b)', '(a=b))', '(a=b)(c=d)'])('“%s” is rejected', (text) => {
  expect(() => parseFilter(text)).toThrow();
});
