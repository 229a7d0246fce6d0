// @needs hosts=1 openssl
import { mkdirSync } from 'node:fs';
import { administrator } from './support/arrange.ts';
import { selfSigned } from './support/certificate.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: false, ignoreHTTPSErrors: true });

test('set-up on a non-loopback address needs the token; HTTPS sets a secure cookie and warns of certificate expiry', async ({
  page,
  deck,
}, info) => {
  mkdirSync(info.outputDir, { recursive: true });
  const { cert, key } = selfSigned(info.outputDir, 'deck', 10);
  const url = deck.url.replace('http:', 'https:');
  // The test server still binds to loopback; HOST only tells Deck otherwise.
  await deck.restart({ HOST: '0.0.0.0', DECK_URL: url, DECK_TLS_CERT: cert, DECK_TLS_KEY: key });
  const token = () => /set-up token.*: (\w+)/.exec(deck.log())?.[1] ?? '';
  await expect.poll(token).not.toBe('');

  await page.goto(deck.url);
  await expect(page).toHaveURL(`${url}/setup`);
  expect(await page.content()).not.toContain(token());
  const submit = async (given: string) => {
    await page.getByLabel('Set-up token').fill(given);
    await page.getByLabel('User name').fill(administrator.username);
    await page.getByLabel('Password').fill(administrator.password);
    await page.getByRole('button', { name: 'Create and sign in' }).click();
  };
  await submit('0'.repeat(32));
  await expect(page.getByText('The set-up token is not correct.')).toBeVisible();
  await submit(` ${token()} `);
  await page.waitForURL(`${url}/clusters`);

  const session = (await page.context().cookies()).find(({ name }) => name.includes('session_token'));
  expect(session?.secure).toBe(true);
  await expect(page.getByText(/HTTPS certificate expires on/)).toBeVisible();
  const { version } = await (await page.request.get(`${url}/healthz`)).json();
  await expect(page.getByText(`v${version}`, { exact: true })).toBeVisible();
  expect(deck.log()).toContain(`"version":"${version}"`);
  expect(deck.log()).not.toContain('failed to get redirect response');
});
