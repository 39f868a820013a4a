/** What a plan's annex costs as its rows grow: rendering it, and writing its Word file. */
import { renderPlan } from '#shared/reading/paper/render.ts'
import { exportDoc, importDoc } from '../harness/exporting.ts'
import { type Figures, printFigures, quantile } from './figures.ts'
import { breaksLimit, sized } from './quick.ts'

const [FEW, MANY] = sized([100, 1_000] as const, [4, 8] as const)
const RUNS = sized(7, 1)
const MAX_RATIO = 12

/** Each run has other words, so that none is read from a cache. */
function planOf(rows: number, run: number): string {
  const items = Array.from({ length: rows }, (_, at) => {
    const heading = at % (rows / 4) === 0 ? `${3 * (at / (rows / 4)) + 1}月份：\n` : ''
    const number = run * MANY + at
    return `${heading}走访${rows}区${number}号楼的职工（负责人：王芳；经费：${number + rows}元×4）`
  })
  return ['2027年工会工作计划', '一、月度安排', ...items].join('\n')
}

async function processorMs(work: () => unknown): Promise<number> {
  const start = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1e3
}

async function measure(rows: number, run: number): Promise<{ render: number; word: number }> {
  const [first, second] = [importDoc(planOf(rows, 2 * run)), importDoc(planOf(rows, 2 * run + 1))]
  const render = await processorMs(() => renderPlan(first, 'annex'))
  if (renderPlan(first, 'annex').annex?.rows.length !== rows)
    throw new Error(`the annex has not ${rows} rows`)
  return { render, word: await processorMs(() => exportDoc(second, 'docx', { fields: 'annex' })) }
}

export async function annex(): Promise<void> {
  // The first run compiles the code, which would flatter the ratio.
  await measure(MANY, RUNS)
  const runs: Awaited<ReturnType<typeof measure>>[][] = []
  for (let run = 0; run < RUNS; run++) runs.push([await measure(MANY, run), await measure(FEW, run)])
  const [many = {}, few = {}] = [0, 1].map((size): Figures => {
    const median = (step: 'render' | 'word'): number =>
      quantile(
        runs.flatMap((run) => run[size]?.[step] ?? []),
        0.5,
      )
    return { 'rendering, ms': median('render'), 'Word file, ms': median('word') }
  })
  printFigures(`processor time for ${MANY} and ${FEW} rows; medians of ${RUNS} alternating runs`, [many, few])
  if (!breaksLimit(Object.entries(many).some(([name, ms]) => ms > MAX_RATIO * (few[name] ?? 0)))) return
  console.log(`OVER the ratio of ${MAX_RATIO}`)
  process.exitCode = 1
}
