import { expect, test } from 'vitest';
import { alertChannel } from './alerts';
import { compare } from './compare';

test('a channel that signs its messages on either side keeps signing', () => {
  const unsigned = { config: { signed: false }, secretSealed: 'url' };
  const signed = { config: { signed: true }, secretSealed: 'url and secret' };
  expect(compare(alertChannel, { backup: unsigned, later: signed }).changed).toEqual(signed);
  expect(compare(alertChannel, { backup: signed, later: unsigned }).changed).toEqual({});
});
