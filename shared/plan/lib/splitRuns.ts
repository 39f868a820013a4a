/** Cuts a list before each element that does not continue the run above it, which ends with `last`. */
export function splitRuns<T>(
  list: readonly T[],
  continues: (next: T, last: T, first: T) => boolean,
): [T, ...T[]][] {
  const runs: [T, ...T[]][] = []
  for (const next of list) {
    const run = runs.at(-1)
    if (run && continues(next, run.at(-1) ?? run[0], run[0])) run.push(next)
    else runs.push([next])
  }
  return runs
}
