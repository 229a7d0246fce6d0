'use client';

import { useRef, useState } from 'react';
import { outdate } from '@/components/form/outdate';
import { useAction } from '@/components/form/use-action';
import type { ShownError } from '@/components/ui/error-notice';
import { BUILD, BUILD_KEY } from '@/lib/core/browser/build';
import { gatewayError } from '@/lib/core/http/gateway-error';

export interface UploadState {
  fileName: string;
  sent: number;
  total: number;
}

const lost: ShownError = {
  code: 'UPLOAD-LOST',
  text: { en: 'The connection was lost during the upload.', zh: '上传过程中连接中断。' },
  remedy: {
    en: 'Nothing was saved. Upload the file again. Behind a proxy, check its size limit (nginx: client_max_body_size).',
    zh: '文件未保存，请重新上传。如使用反向代理，请检查其大小限制（nginx：client_max_body_size）。',
  },
};

/** A proxy's error page is HTML, or JSON of a different shape. */
function answerOf(xhr: XMLHttpRequest): { id?: string; error?: ShownError } {
  try {
    const answer = JSON.parse(xhr.responseText);
    return answer.id || answer.error.text ? answer : {};
  } catch {
    return {};
  }
}

/** Sends a file as a raw request body with progress (fetch cannot report how much was sent). */
export function useUpload(done: (id: string) => void, addressFor: (name: string) => string) {
  const [state, setState] = useState<UploadState>();
  const current = useRef<XMLHttpRequest>(null);
  /** Returns the id of what Deck has stored, or undefined if the user stopped it. */
  const upload = async (file: File): Promise<string | undefined> => {
    const xhr = new XMLHttpRequest();
    current.current = xhr;
    const show = (sent: number): void => setState({ fileName: file.name, sent, total: file.size });
    show(0);
    xhr.upload.onprogress = ({ loaded }) => show(loaded);
    xhr.open('POST', addressFor(file.name));
    xhr.setRequestHeader('content-type', 'application/zip');
    xhr.setRequestHeader(BUILD_KEY, BUILD);
    const { type } = await new Promise<Event>((resolve) => {
      for (const end of ['load', 'error', 'abort']) xhr.addEventListener(end, resolve);
      xhr.send(file);
    });
    if (type === 'abort') return undefined;
    const { id, error } = answerOf(xhr);
    if (xhr.status !== 200 || !id)
      throw Object.assign(new Error('The upload failed.'), {
        shown: error ?? gatewayError(xhr.status) ?? lost,
      });
    outdate(JSON.parse(xhr.getResponseHeader('deck-changes') ?? '[]'), true);
    return id;
  };
  const { run, busy, error } = useAction(upload, { done: (id) => id && done(id) });
  return { state: busy ? state : undefined, error, send: run, cancel: () => current.current?.abort() };
}
