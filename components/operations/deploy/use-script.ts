'use client';

import { useState } from 'react';
import { type Ran, runScript } from '@/components/workspace/query/requests';
import type { TutorialScript } from '@/lib/operations/deploy/tutorial-scripts';

export const pageRows = 5;

/** Runs scripts on one node in one session. */
export function useScript(clusterId: string, alias: string) {
  const [shells, setShells] = useState<Record<string, string>>({});
  const [ran, setRan] = useState<Record<string, Ran>>({});
  const [running, setRunning] = useState<string>();

  const run = async (
    { id, variable }: TutorialScript,
    script: string,
    completes: 'database' | 'query' | undefined,
  ): Promise<void> => {
    setRunning(id);
    // Clear the script's previous result, which does not apply to this run.
    const { [id]: _last, ...others } = ran;
    setRan(others);
    const wanted = { alias, script, completes, shellId: shells[alias] };
    const answer = await runScript(clusterId, wanted, { rows: pageRows, variable });
    if (answer.shellId) setShells({ ...shells, [alias]: answer.shellId });
    setRan({ ...others, [id]: answer });
    setRunning(undefined);
  };

  return { run, ran, running };
}
