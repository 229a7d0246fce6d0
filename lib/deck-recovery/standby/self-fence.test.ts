import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';

test('a process that was suspended past its lease exits before it sends any more data', async () => {
  let received = '';
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  // Atomics.wait stops timers too, as SIGSTOP does.
  const code = `
    import { connect } from 'node:net';
    import { elapsedMs, installSelfFence } from './lib/deck-recovery/standby/self-fence.ts';
    const fence = installSelfFence(Infinity);
    const socket = connect(${server.address().port}, '127.0.0.1');
    socket.write('in time');
    socket.once('data', () => {
      fence.allowUntil(elapsedMs() + 50);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
      socket.end(', too late');
    });`;
  const child = spawn(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', code], {
    stdio: 'ignore',
  });
  const exit = once(child, 'exit');
  const [socket] = await once(server, 'connection');
  socket.on('error', () => {});
  socket.on('data', (part) => (received += part)).once('data', () => socket.write('ok'));
  await new Promise((resolve) => socket.on('close', resolve));
  expect(received).toBe('in time');
  expect((await exit)[0]).toBe(75);
});
