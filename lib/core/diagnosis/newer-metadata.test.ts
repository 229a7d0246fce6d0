import { expect, test } from 'vitest';
import { diagnose } from './diagnose';
import { onNewerMetadata } from './newer-metadata';

const explained = (message: string) =>
  onNewerMetadata(diagnose(`2026-01-02 03:04:05.678901 <ERROR> :${message}`));

test.each([
  'Failed to start DFSMaster with the error message: [Raft] incomplete hardstate file',
  'Failed to start DFSMaster with the error message: Invalid data form in DFSMetaLog.0',
  'The ChunkNode failed to initialize with exception: unknown format',
])('on newer metadata, "%s" leads to a rollback with the metadata', (message) => {
  expect(explained(message)).toMatchObject({
    code: 'START-METADATA-NEWER',
    remedy: { en: expect.stringContaining('keepMetadata=false') },
  });
});

test('an unrelated cause keeps its own advice', () => {
  expect(explained('Failed to bind the socket on port 8800 with error code 98')?.code).toBe(
    'START-PORT-TAKEN',
  );
});
