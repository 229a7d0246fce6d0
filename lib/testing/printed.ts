import { vi } from 'vitest';

export interface Printed {
  code: number;
  stdout: string;
  stderr: string;
}

/** Runs a command in this process, and returns its exit code and output. */
export async function printedBy(command: () => Promise<number>): Promise<Printed> {
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockReturnValue(true),
  );
  try {
    const code = await command();
    const [stdout = '', stderr = ''] = spies.map((spy) => spy.mock.calls.map(([text]) => text).join(''));
    return { code, stdout, stderr };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
