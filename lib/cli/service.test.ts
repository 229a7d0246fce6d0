import { expect, test, vi } from 'vitest';
import { service } from './service';

test('the unit holds the settings of the server, but no password that was meant for another command', async () => {
  const secrets = [
    'ADMIN_PASSWORD',
    'DOLPHINDB_PASSWORD',
    'SSH_PASSWORD',
    'SSH_SUDO_PASSWORD',
    'SSH_PASSPHRASE',
    'TOKEN',
  ];
  for (const name of secrets) vi.stubEnv(`DECK_${name}`, 's3cret');
  vi.stubEnv('DECK_LOG_LEVEL', 'warn');
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  await service({ flags: {} });
  const unit = write.mock.calls.join('');
  expect(unit).toContain('Environment=DECK_LOG_LEVEL=warn');
  expect(unit).not.toContain('s3cret');
});
