/** The value below which this share of the measurements lies. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b)
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN
}

/** Median and 99th percentile of a list of measurements, as text with the unit. */
export function spread(values: readonly number[], unit: string): string {
  const at = (share: number): string => `${quantile(values, share).toFixed(2)} ${unit}`
  return `median ${at(0.5)}, p99 ${at(0.99)} (${values.length} runs)`
}

export type Figures = Record<string, number>

const text = (number: number): string => number.toPrecision(number >= 1000 ? 6 : 3).padStart(10)

/** Prints one set of figures, or two with their ratios. */
export function printFigures(title: string, figures: readonly Figures[]): void {
  console.log(title)
  const [mine = {}, other = {}] = figures
  for (const [name, value] of Object.entries(mine)) {
    const beside = other[name]
    const ratio = beside === undefined || beside === 0 ? '' : `   ratio ${(value / beside).toFixed(2)}`
    console.log(`  ${name.padEnd(42)}${text(value)}${beside === undefined ? '' : text(beside)}${ratio}`)
  }
}

/** Linux updates a thread's time only every few milliseconds, or when the process's is asked for. */
export function threadTime(): number {
  process.cpuUsage()
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}
