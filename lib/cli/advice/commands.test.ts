import { expect, test } from 'vitest';
import { commandFor } from './commands';

test.each(['start', 'rolling-restart'])('a %s of some nodes is not offered for the whole cluster', (kind) => {
  const subject = { cluster: 'prod' };
  expect(commandFor(`operation ${kind} aliases`, subject)).toBe(`deck run ${kind} --help`);
  expect(commandFor(`operation ${kind}`, subject)).toMatch(/^deck (re)?start prod$/);
});

test('the advice to rehearse can be typed as it stands', () => {
  const subject = { fields: ['rehearse', 'note'] };
  expect(commandFor('field rehearse', subject)).toBe('--set rehearse=true');
  expect(commandFor('field note', subject)).toBe('--set note=VALUE');
});

test('a flag is advised only to a command that has it', () => {
  expect(commandFor('field workAs', { flags: ['work-as'] })).toBe('--work-as USER');
  expect(commandFor('field workAs', { flags: ['fix'] })).toBeUndefined();
});

test.each([
  ['operation setup hosts', 'deck nodes add prod HOST'],
  ['operation setup remove add', 'deck nodes move prod NODE HOST'],
  ['operation setup addresses', 'deck nodes set-address prod HOST ADDRESS'],
  ['operation setup ha=true', 'deck enable-ha prod'],
  ['operation setup undoes', 'deck run setup --help'],
] as const)('%s is advised as %s', (target, command) => {
  expect(commandFor(target, { cluster: 'prod' })).toBe(command);
});
