/** The pages that show the progress of the runs that they start. */
const TASK_PAGES = [
  /^\/clusters\/new\/[^/]+/,
  /^\/clusters\/[^/]+\/config\/(controller|nodes|findings|revisions|drift)(?=\/|$)/,
  /^\/clusters\/[^/]+\/upgrade(?=\/runs\/|$)/,
];

/** Returns the address at which to follow a run that was started on the page `from`. */
export function runPath(runId: string, from: string): string {
  const task = TASK_PAGES.map((page) => page.exec(from)?.[0]).find(Boolean);
  return `${task ?? ''}/runs/${runId}`;
}
