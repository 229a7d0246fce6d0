// @vitest-environment happy-dom
import { readdirSync, readFileSync } from 'node:fs';
import { fireEvent, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import type { FormCase } from './case';
import { show } from './deck';

const areas = readdirSync('e2e/forms/cases').filter((file) => file.startsWith(process.env.FORM_CASES ?? ''));
const cases: FormCase[] = [];
for (const area of areas) cases.push(...(await import(`./cases/${area.replace('.tsx', '')}.tsx`)).cases);

const lastOf = async (all: () => HTMLElement[]) => {
  await expect.poll(() => all().length, { timeout: 30_000 }).toBeGreaterThan(0);
  return all().at(-1) as HTMLInputElement;
};
const labelled = (name: string | RegExp) =>
  lastOf(() => [...screen.queryAllByRole('group', { name }), ...screen.queryAllByLabelText(name)]);

test.for(cases)('$file shows a wrong value at $at, and sends no change', async (each) => {
  const { sent } = show(each.form, each.answers);
  for (const name of each.open ?? [])
    await userEvent.click(await lastOf(() => screen.queryAllByRole('button', { name })));
  for (const [label, value] of Object.entries(each.fill ?? {})) {
    const control = await labelled(label);
    if (typeof value === 'string') fireEvent.change(control, { target: { value } });
    else if (control.checked !== value) await userEvent.click(control);
  }
  const control = await labelled(each.at);
  fireEvent.submit(control.closest('form') as HTMLFormElement);
  const shown = () =>
    control
      .getAttribute('aria-describedby')
      ?.split(' ')
      .map((id) => document.getElementById(id));
  const error = () => shown()?.find((part) => part?.hasAttribute('aria-live'))?.textContent ?? '';
  await expect.poll(error, { timeout: 30_000 }).toMatch(each.message);
  expect(sent.filter(({ isChange }) => isChange)).toEqual([]);
});

test('every form has a case', () => {
  const forms = readdirSync('components', { recursive: true, encoding: 'utf8' })
    .filter((file) => /^(?!form\/).*\.tsx?$/.test(file))
    .filter((file) => {
      const text = readFileSync(`components/${file}`, 'utf8');
      return /\buse(RequestForm|Fields)[(<]/.test(text) && !text.includes('// No value can be wrong');
    });
  expect(forms.filter((file) => !cases.some((each) => each.file === file))).toEqual([]);
});
