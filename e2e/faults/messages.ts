import { expect, type Page } from '@playwright/test';
import { runEnds } from '../support/pages.ts';
import { until } from '../support/poll.ts';
import { type View, viewOf } from './runs.ts';

interface Expected {
  code: string;
  /** What the message or its evidence must mention: host, port, owner, free bytes. */
  names: (string | RegExp)[];
}

type Told = NonNullable<View['error']>;

/** Switches the UI language. */
export async function speak(page: Page, locale: 'en' | 'zh'): Promise<void> {
  const url = new URL('/', page.url()).href;
  await page.context().addCookies([{ name: 'deck-locale', value: locale, url }]);
  await page.reload();
}

async function expectShown(
  page: Page,
  error: Told,
  locale: 'en' | 'zh',
  names: Expected['names'],
): Promise<void> {
  // Other hosts may have failed in the same way.
  const alerts = page.getByRole('alert').filter({ hasText: error.code });
  const notice = alerts.filter({ hasText: error.text[locale] }).first();
  await expect(notice).toContainText(error.remedy?.[locale] ?? 'no remedy');
  for (const name of names) await expect(notice).toContainText(name);
}

/** Waits until the open run fails, and checks its message in both languages: the code, the expected details and a remedy. */
export async function expectFailure(page: Page, runId: string, { code, names }: Expected): Promise<void> {
  await until('the run has failed', async () => (await viewOf(page, runId)).status === 'failed');
  await runEnds(page, 'failed');
  const { error } = await viewOf(page, runId);
  expect(error?.code).toBe(code);
  const told = error as Told;
  await expectShown(page, told, 'en', names);
  expect(told.text.zh).toMatch(/[\u4e00-\u9fff]{3}/);
  expect(told.remedy?.zh).toMatch(/[\u4e00-\u9fff]{3}/);
  await speak(page, 'zh');
  await expectShown(page, told, 'zh', names);
  await speak(page, 'en');
}
