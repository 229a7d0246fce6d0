'use client';

import { useState } from 'react';

/** Returns every id seen since the filter changed, in order of appearance, so that no edit moves or hides its own line. */
export function useKept(filter: string, ids: string[]): string[] {
  const [state, setState] = useState({ filter, ids });
  const kept = [...new Set([...(state.filter === filter ? state.ids : []), ...ids])];
  if (state.filter !== filter || kept.length !== state.ids.length) setState({ filter, ids: kept });
  return kept;
}
