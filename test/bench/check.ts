import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { proofread } from '#shared/reading/proofreading/proofread.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { schoolYears } from '../fixtures/longPlans.ts'
import { quantile } from './figures.ts'
import { sized } from './quick.ts'

const CLI = join(import.meta.dirname, '../../server/cli/gongni.ts')
const PROCESSES = sized(3, 1)

const PRINT_CPU =
  'data:text/javascript,process.on("exit",()=>console.error(JSON.stringify(process.cpuUsage())))'

const msOf = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1000

const median = (runs: number, measure: (run: number) => number): string =>
  `${quantile(
    Array.from({ length: runs }, (_, run) => measure(run)),
    0.5,
  ).toFixed(0)} ms`

/** Processor time of `gongni check` as a whole process, and of proofreading again after an edit. */
export function check(): void {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-check-'))
  const file = join(folder, 'plan.txt')
  const command = (expected: number) => (): number => {
    const { status, stderr } = spawnSync(
      process.execPath,
      ['--import', PRINT_CPU, CLI, 'check', file, '--json'],
      {
        stdio: ['ignore', 'ignore', 'pipe'],
        encoding: 'utf8',
      },
    )
    if (status !== expected) throw new Error(`gongni check exited with ${status}: ${stderr}`)
    return msOf(JSON.parse(stderr.trim().split('\n').at(-1) ?? '') as NodeJS.CpuUsage)
  }
  for (const count of sized([10, 500, 1_500, 5_000], [10])) {
    const { front, blocks, at } = schoolYears(count)
    writeFileSync(file, sourceOf(front, blocks))
    const [plan, labels] = [readPlan(front, blocks), blockLabels(front, blocks)]
    const again = median(sized(9, 1), (run) => {
      const edited = blocks.map((block, index) =>
        index === at ? { ...block, text: block.text + run } : block,
      )
      const before = process.cpuUsage()
      proofread({ plan, labels, blocks: edited })
      return msOf(process.cpuUsage(before))
    })
    console.log(
      `${count} blocks: gongni check ${median(PROCESSES, command(0))}; proofreading after an edit ${again}`,
    )
  }
  writeFileSync(file, '开展活动。\n'.repeat(500_000))
  console.log(`500,000 lines refused in ${median(PROCESSES, command(1))}`)
  rmSync(folder, { recursive: true })
}
