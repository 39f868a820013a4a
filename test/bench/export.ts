import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { z } from 'zod'
import { ExportFormat } from '#shared/documents/export/formats.ts'
import { quantile } from './figures.ts'
import { breaksLimit, sized } from './quick.ts'

const SMALL = sized(500, 20)
const LARGE = sized(5_000, 40)
const RUNS = sized(3, 1)

const Measurement = z.object({ ms: z.number(), mb: z.number() })
type Measurement = z.infer<typeof Measurement>

function measure(format: string, blocks: number, shape: string): Measurement {
  const args = [join(import.meta.dirname, 'exportCase.ts'), format, String(blocks), shape]
  const runs = Array.from({ length: RUNS }, () =>
    Measurement.parse(JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }))),
  )
  const times = runs.map(({ ms }) => ms)
  return { ms: quantile(times, 0.5), mb: Math.max(...runs.map(({ mb }) => mb)) }
}

const show = ({ ms, mb }: Measurement): string => `${ms.toFixed(0)} ms, ${mb.toFixed(0)} MB`

/** Time from the Yjs document to the file's bytes, and peak resident memory. Fails on superlinear growth. */
export function exportBench(): void {
  console.log(`${SMALL} blocks → ${LARGE} blocks; median time and peak memory of ${RUNS} processes`)
  const cases = [
    ...sized(ExportFormat.options, ['md']).map((format) => [format, 'text'] as const),
    ['docx', 'table'] as const,
  ]
  for (const [format, shape] of cases) {
    const [small, large] = [measure(format, SMALL, shape), measure(format, LARGE, shape)]
    const [time, memory] = [large.ms / small.ms, large.mb / small.mb]
    const isWorse = breaksLimit(Math.max(time, memory) > LARGE / SMALL)
    if (isWorse) process.exitCode = 1
    const growth = `time ×${time.toFixed(1)}, memory ×${memory.toFixed(1)}${isWorse ? ' (WORSE THAN LINEAR)' : ''}`
    console.log(`${format} (${shape}): ${show(small)} → ${show(large)}; ${growth}`)
  }
}
