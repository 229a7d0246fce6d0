'use client';

import { useRef, useState } from 'react';
import type { ShownError } from '@/components/ui/error-notice';
import { BUILD, BUILD_KEY } from '@/lib/core/build';

export interface UploadState {
  fileName: string;
  sent: number;
  total: number;
  /** The upload is complete and Deck is inspecting the file. */
  checking: boolean;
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
  const [error, setError] = useState<ShownError>();
  const current = useRef<XMLHttpRequest>(null);
  const send = (file: File) => {
    const xhr = new XMLHttpRequest();
    current.current = xhr;
    setError(undefined);
    setState({ fileName: file.name, sent: 0, total: file.size, checking: false });
    xhr.upload.onprogress = (e) =>
      setState({ fileName: file.name, sent: e.loaded, total: file.size, checking: e.loaded >= file.size });
    xhr.onerror = () => {
      setState(undefined);
      setError(lost);
    };
    xhr.onabort = () => setState(undefined);
    xhr.onload = () => {
      setState(undefined);
      const answer = answerOf(xhr);
      if (xhr.status === 200 && answer.id) done(answer.id);
      else if (answer.error) setError(answer.error);
      else
        import('@/lib/core/http/gateway-error').then(
          ({ gatewayError }) => setError(gatewayError(xhr.status) ?? lost),
          () => setError(lost),
        );
    };
    xhr.open('POST', addressFor(file.name));
    xhr.setRequestHeader('content-type', 'application/zip');
    xhr.setRequestHeader(BUILD_KEY, BUILD);
    xhr.send(file);
  };
  return { state, error, send, cancel: () => current.current?.abort() };
}
