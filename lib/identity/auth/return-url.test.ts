import { expect, test } from 'vitest';
import { returnUrl } from './return-url';

test('accepts a Deck page as the return URL after sign-in', () => {
  for (const page of ['/runs/r1', '/clusters/c1/logs?nodes=a,b&follow=1', '/clusters?a=//b'])
    expect(returnUrl(page)).toBe(page);
  expect(returnUrl('/clusters\n')).toBe('/clusters');
});

test('falls back to /clusters for an external, malformed or sign-in return URL', () => {
  const others = [
    'https://elsewhere.example/',
    '//elsewhere.example',
    '/\\elsewhere.example',
    '/\t/elsewhere.example',
    '/..//elsewhere.example',
    '/.//elsewhere.example',
    '/clusters/..//elsewhere.example',
    '/./sign-in',
    'javascript:alert(1)',
    '',
    undefined,
    ['/runs'],
    '/sign-in?back=/sign-in',
    `/${'x'.repeat(3000)}`,
  ];
  for (const wanted of others) {
    expect(returnUrl(wanted)).toBe('/clusters');
    expect(new URL(returnUrl(wanted), 'http://deck.example').host).toBe('deck.example');
  }
});
