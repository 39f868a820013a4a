/** Plans of any number of tasks, each with a name that no earlier one had, so that no cache answers for it. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Text } from '#shared/writing/change/change.ts'
import { nameOf } from './longCell.ts'
import { tableOf, textOf } from './operations.ts'

let serial = 0
export const newTask = (): string => `举办${nameOf(serial++)}比赛`

const HEADINGS = '# 2027年工会工作计划\n## 一、月程安排\n'

/** For each month, the indexes of its tasks. */
const monthsOf = (count: number): [month: number, tasks: number[]][] => [
  ...Map.groupBy(Array(count).keys(), (at) => 1 + Math.floor((at * 12) / count)),
]

/** Numbered lines under month headings. Two in three have an owner and a budget. */
export function planInLines(count: number): Text {
  const lines = monthsOf(count).flatMap(([month, tasks]) => [
    `${month}月：`,
    ...tasks.map(
      (task, at) =>
        `${at + 1}、${newTask()}${task % 3 === 0 ? '' : `（负责人：李文；预算：${100 + task}元）`}`,
    ),
  ])
  return textOf(HEADINGS + lines.join('\n'))
}

/** A table with a row for each task, in which a month's cell is merged over its rows, as is usual in Word. */
export function planInMergedTable(count: number): Text {
  const months = monthsOf(count)
  const rows = months.flatMap(([month, tasks]) =>
    tasks.map(
      (task) => `${task + 1}|${month}月|${newTask()}|${task % 2 ? '李文' : ''}|${task % 4 ? 100 + task : ''}`,
    ),
  )
  const { front, blocks } = textOf(HEADINGS + tableOf('序号|月份|工作内容|负责人|经费（元）', ...rows))
  const spans = new Map(months.map(([, tasks]) => [1 + (tasks[0] ?? 0), tasks.length]))
  const merge = (block: Block): Block | Block[] => {
    const { cell } = block
    if (cell?.column !== 1 || cell.row === 0) return block
    const span = spans.get(cell.row) ?? 0
    return span === 0 ? [] : { ...block, cell: { ...cell, ...(span > 1 && { rows: span }) } }
  }
  return { front, blocks: blocks.flatMap(merge) }
}
