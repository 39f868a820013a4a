/** The processor time of the task table and its edits, where one list, paragraph or cell grows to ten times its size. */
import { openQuestions } from '#shared/questions/questions.ts'
import { editedCopy, nameOf, scheduleOf, type TaskEdit } from '../harness/longCell.ts'
import { textOf } from '../harness/operations.ts'
import { acceptLate, mergeOnReturn } from '../harness/rows/product.ts'
import { quantile, threadTime } from './figures.ts'
import { breaksLimit, sized } from './quick.ts'

const MAX_RATIO = 15
const ROUNDS = sized(3, 1)

/** Milliseconds, by the name of what was timed. */
type Times = Record<string, number>

function timed<T>(work: () => T): [result: T, ms: number] {
  const start = threadTime()
  return [work(), threadTime() - start]
}

let serial = 0
/** Each name is new, so that no cache of an earlier round answers for it. */
const newName = (): string => nameOf(serial++)

function openTable(body: string): Times {
  const [text, reading] = timed(() => textOf(`2027年工会工作计划\n${body}`))
  const [, table] = timed(() => openQuestions(text))
  return { reading, 'the table and its questions': table }
}

function costs(count: number): Times {
  const lines = Array.from(
    { length: count },
    (_, at) => `${newName()}用品：${at + 2}元×3个=${3 * (at + 2)}元`,
  )
  return openTable(['一、经费预算', ...lines].join('\n'))
}

function paragraph(kilobytes: number): Times {
  const sentences: string[] = []
  for (let at = 0, bytes = 0; bytes < kilobytes * 1_000; at++) {
    const name = newName()
    const words =
      `${(at % 12) + 1}月举办${name}比赛，由宣传部负责，预算${100 + at}元。年底前新建${name}书屋${at + 2}间。` +
      `加强${name}建设，提高服务水平。每季度检查${name}食堂。${name}补助另需${at + 5}元。`
    sentences.push(words)
    bytes += Buffer.byteLength(words)
  }
  return openTable(`一、主要工作\n${sentences.join('')}`)
}

function cell(count: number): Times {
  const tasks = Array.from({ length: count }, () => `举办${newName()}比赛`)
  const taskAt = (share: number): string => tasks[Math.floor(count * share)] ?? ''
  const base = scheduleOf(tasks)
  const edits: TaskEdit[] = [
    [taskAt(0), 'delete'],
    [taskAt(0.2), { what: '添置棋牌' }],
    [taskAt(0.6), { owners: '孙丽' }],
    [taskAt(0.8), { due: '9月' }],
  ]
  const budgets = [0.2, 0.4, 0.6, 0.8].map((share): TaskEdit => [taskAt(share), { budget: '650元' }])
  const [theirs, writing] = timed(() => editedCopy(2, base, edits))
  const ours = editedCopy(3, base, budgets, { isWordsOnly: true })
  const [{ conflicts }, merging] = timed(() => mergeOnReturn(base, ours, theirs))
  const [results, accepting] = timed(() => acceptLate(base, ours, theirs))
  if (conflicts.length > 0 || results.some(({ outcome }) => outcome !== 'applied'))
    throw new Error(`The edits of ${count} tasks did not merge.`)
  return {
    'four edits': writing,
    'merging four others': merging,
    'suggesting and accepting those': accepting,
  }
}

const CASES: [unit: string, size: number, run: (size: number) => Times][] = [
  ['costs', sized(553, 3), costs],
  ['kB in one paragraph', sized(30, 0.2), paragraph],
  ['tasks in one cell', sized(50, 5), cell],
]

export function tenfold(): void {
  console.log(`The main thread's processor time, medians of ${ROUNDS} alternating rounds:`)
  for (const [unit, size, run] of CASES) {
    // Compiling the code would otherwise count for the small size, and lower the ratio.
    const warmUp = run(size * 3)
    const rounds = Array.from({ length: ROUNDS }, () => ({ small: run(size), large: run(size * 10) }))
    for (const name of Object.keys(warmUp)) {
      const median = (side: 'small' | 'large'): number =>
        quantile(
          rounds.map((round) => round[side][name] ?? NaN),
          0.5,
        )
      const [small, large] = [median('small'), median('large')]
      const isOver = breaksLimit(large / small > MAX_RATIO)
      console.log(
        `  ${size} ${unit}, ${name}: ${small.toFixed(0)} ms; at ten times the size ${large.toFixed(0)} ms, ` +
          `ratio ${(large / small).toFixed(1)}${isOver ? `, over the limit of ${MAX_RATIO}` : ''}`,
      )
      if (isOver) process.exitCode = 1
    }
  }
}
