import { describe, expect, it } from 'vitest';
import { addressList, EVERYWHERE, locationOf, outside, withAddresses } from './address-range';

describe('an address list', () => {
  const has = (list: string, address: string, port = 22) =>
    outside(addressList(list), [locationOf({ address, port })]).length === 0;
  it('matches only the listed addresses, ranges and ports', () => {
    const list = '10.0.0.[80-82], DB7.example.com:2222 10.0.1.1:22\nfe80::1 [fe80::2]:2222';
    expect(has(list, '10.0.0.81')).toBe(true);
    expect(has(list, 'db7.example.com', 2222)).toBe(true);
    expect(has(list, '10.0.1.1')).toBe(true);
    expect(has(list, 'fe80::1')).toBe(true);
    expect(has(list, 'fe80::2', 2222)).toBe(true);
    expect(has(list, '10.0.0.83')).toBe(false);
    expect(has(list, '10.0.0.81', 2222)).toBe(false);
    expect(has(list, 'db7.example.com')).toBe(false);
    expect(has('', '10.0.0.81')).toBe(false);
  });
  it('appends only addresses that it does not already cover', () => {
    expect(withAddresses('10.0.0.[80-82]', ['10.0.0.81', '10.0.0.90', '10.0.0.90'])).toBe(
      '10.0.0.[80-82], 10.0.0.90',
    );
    expect(withAddresses('', ['a'])).toBe('a');
    expect(withAddresses(EVERYWHERE, ['a'])).toBe(EVERYWHERE);
  });
  it('does not append a list, range or wildcard as a single address', () => {
    expect(withAddresses('', ['*', '10.0.0.[1-9]', 'a, b', 'a b', 'a\nb', ''])).toBe('');
  });
  it.each(['*', '10.0.0.[82-80]', 'a$(id)', '10.0.0.0/24'])('rejects %s', (text) => {
    expect(() => addressList(text)).toThrow(/HOST-ADDRESS/);
  });
});
