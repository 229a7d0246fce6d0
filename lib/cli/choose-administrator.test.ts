import { afterEach, expect, test, vi } from 'vitest';
import { administratorChooser } from './choose-administrator';
import * as prompt from './client/prompt';

afterEach(() => vi.restoreAllMocks());

const both = ['ada', 'admin'];

/** Without `typed`, there is no terminal. */
function chooser(admin?: string, typed?: string[]) {
  vi.spyOn(process, 'stdin', 'get').mockReturnValue({ isTTY: typed !== undefined } as never);
  vi.spyOn(console, 'error').mockImplementation(() => {});
  vi.spyOn(prompt, 'answerTo').mockImplementation(async () => typed?.shift());
  return administratorChooser({ flags: { admin }, locale: 'en' });
}

test('a sole administrator needs no question, and a script names one of several', async () => {
  expect([await chooser()(['ada']), await chooser('Ada')(both)]).toEqual(['ada', 'ada']);
  await expect(chooser()(both)).rejects.toThrow(/ada, admin.*--admin NAME/);
});

test('a named user who is no active administrator is never replaced by another', async () => {
  await expect(chooser('otto', ['ada'])(['ada'])).rejects.toThrow(
    'otto would not be an active administrator',
  );
});

test('a terminal asks until it gets an administrator, remembers the answer, and stops without one', async () => {
  const choose = chooser(undefined, ['otto', 'ADMIN']);
  expect([await choose(both), await choose(both)]).toEqual(['admin', 'admin']);
  await expect(choose(['ada', 'nina'])).rejects.toThrow('Nothing was restored');
});
