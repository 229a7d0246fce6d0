import { expect, test } from 'vitest';
import { returnUrl, signInUrl } from './return-url';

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

test('the sign-in page remembers only a page of Deck', () => {
  expect(signInUrl('/alerts?cluster=a&_rsc=1')).toBe('/sign-in?back=%2Falerts%3Fcluster%3Da');
  for (const wanted of [null, '/', '/clusters', '//other.invalid/alerts'])
    expect(signInUrl(wanted)).toBe('/sign-in');
});
