'use client';

import { useParams } from 'next/navigation';
import { useEffect, useState } from 'react';
import { read } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import type { ShownError } from '@/components/ui/error-notice';
import type { SearchResult } from '@/lib/entry/search/types';

const TYPING_MS = 100;
const AGAIN_MS = 700;
const DEADLINE_MS = 15_000;

interface Answer {
  query?: string;
  result?: SearchResult;
  error?: ShownError;
}

/** Returns the latest answer, which may be to an earlier query. Asks again while tables are being listed. */
export function useSearch(query: string): Answer {
  const { clusterId: current = '' } = useParams<{ clusterId?: string }>();
  const [answer, setAnswer] = useState<Answer>({});
  useEffect(() => {
    let isOutdated = false;
    const ask = async () => {
      const next = await read('search', { q: query, current }, AbortSignal.timeout(DEADLINE_MS)).then(
        (result): Answer => ({ query, result }),
        (error): Answer => ({ query, error: shownError(error) }),
      );
      if (isOutdated) return;
      setAnswer(next);
      if (next.result?.isListing) timer = setTimeout(ask, AGAIN_MS);
    };
    let timer = setTimeout(ask, query ? TYPING_MS : 0);
    return () => {
      isOutdated = true;
      clearTimeout(timer);
    };
  }, [query, current]);
  return answer;
}
