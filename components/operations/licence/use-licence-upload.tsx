'use client';

import { FileKey2 } from 'lucide-react';
import { useRef } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { useT } from '@/lib/core/i18n/client';

/** Larger than any licence. A larger file is truncated, and the server reports it as invalid. */
const MAX_BYTES = 120_000;

function toBase64(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/**
 * Returns the controls for uploading a licence file: the button, its hidden file input, and the last error. `done`
 * receives the stored licence's id.
 */
export function useLicenceUpload(done: (licenceId: string) => void, small = false) {
  const t = useT();
  const input = useRef<HTMLInputElement>(null);
  const { run, busy, error } = useAction('addLicence', { done });
  const label = t({ en: 'Upload dolphindb.lic', zh: '上传 dolphindb.lic' });
  const read = async (file: File) =>
    run({
      name: file.name,
      base64: toBase64(new Uint8Array(await file.slice(0, MAX_BYTES).arrayBuffer())),
    });
  return {
    error,
    button: (
      <Button small={small} busy={busy} onClick={() => input.current?.click()}>
        <FileKey2 aria-hidden className="size-4" />
        {label}
      </Button>
    ),
    input: (
      <input
        ref={input}
        type="file"
        className="sr-only"
        tabIndex={-1}
        aria-label={label}
        onChange={(event) => {
          const file = event.target.files?.[0];
          if (file) read(file);
          event.target.value = '';
        }}
      />
    ),
  };
}
