/** A schedule gives the same items in every format. */
import { Document, Packer, Paragraph, Table, TableCell, TableRow } from 'docx'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import writeExcelFile from 'write-excel-file/universal'
import { FIRST_SEED, sampled } from '../harness/cases.ts'
import { importOf } from '../harness/importing.ts'

/** Null is a position that a merged cell above covers. */
type Grid = ({ text: string; rows: number } | null)[][]

const TITLE = '云岭中学工会2027年工作计划'
const HEADERS = {
  known: { number: '序号', time: '完成时间', task: '工作内容', owner: '负责人' },
  unknown: { number: '次第', time: '何时', task: '名目', owner: '经手' },
  missing: null,
}
const TASKS = [
  '举办棋赛',
  '组织青年教师春游',
  '召开教代会',
  '慰问退休职工',
  '清点图书',
  '插花课',
  '厂史陈列',
  '健步走',
]
const SPELLINGS: ((month: number) => string)[] = [
  (month) => `${month}月`,
  (month) => `${'一二三四五六七八九十'[month - 1] ?? ''}月份`,
  (month) => `${month}月下旬`,
  (month) => `2027年${month}月15日`,
  (month) => `2027.${month}`,
  (month) => `2027-${month}-08`,
  (month) => `${month}.12-${month}.16`,
]

const row = fc.record({
  tasks: fc.shuffledSubarray(TASKS, { minLength: 1, maxLength: 3 }),
  owner: fc.constantFrom('林芳', '周平', '文体部'),
})
const schedule = fc.record({
  columns: fc.shuffledSubarray(['time', 'task', 'owner'] as const, { minLength: 3 }),
  hasOwner: fc.boolean(),
  hasNumber: fc.boolean(),
  header: fc.constantFrom(...Object.values(HEADERS)),
  spell: fc.constantFrom(...SPELLINGS),
  join: fc.constantFrom('lines', 'numbers', 'semicolons'),
  months: fc.array(
    fc.record({
      month: fc.integer({ min: 1, max: 10 }),
      rows: fc.array(row, { minLength: 1, maxLength: 3 }),
      hasEmptyRow: fc.boolean(),
    }),
    { minLength: 2, maxLength: 5 },
  ),
})
type Schedule = typeof schedule extends fc.Arbitrary<infer Value> ? Value : never

function gridOf({ columns: order, hasOwner, hasNumber, header, spell, join, months }: Schedule): Grid {
  const columns = [
    ...(hasNumber ? (['number'] as const) : []),
    ...order.filter((one) => hasOwner || one !== 'owner'),
  ]
  const grid: Grid = header === null ? [] : [columns.map((column) => ({ text: header[column], rows: 1 }))]
  let number = 0
  for (const { month, rows, hasEmptyRow } of months) {
    for (const [at, { tasks, owner }] of rows.entries()) {
      const lines = join === 'numbers' ? tasks.map((task, index) => `${index + 1}、${task}`) : tasks
      const texts = {
        number: String((number += 1)),
        task: lines.join(join === 'semicolons' ? '；' : '\n'),
        owner,
      }
      const time = at === 0 ? { text: spell(month), rows: rows.length } : null
      grid.push(columns.map((column) => (column === 'time' ? time : { text: texts[column], rows: 1 })))
    }
    if (hasEmptyRow) grid.push(columns.map(() => ({ text: '', rows: 1 })))
  }
  return grid
}

const ownCells = (grid: Grid) => grid.map((cells) => cells.filter((cell) => cell !== null))
const tabbed = (rows: readonly (readonly string[])[]): string =>
  `${TITLE}\n${rows.map((texts) => texts.map((text) => (text.includes('\n') ? `"${text}"` : text)).join('\t')).join('\n')}`

const FORMATS: Record<string, (grid: Grid) => Promise<Uint8Array> | string> = {
  docx: async (grid) => {
    const rows = ownCells(grid).map((cells) => {
      const children = cells.map(
        ({ text, rows: rowSpan }) =>
          new TableCell({ rowSpan, children: text.split('\n').map((line) => new Paragraph(line)) }),
      )
      return new TableRow({ children })
    })
    const children = [new Paragraph(TITLE), new Table({ rows })]
    return new Uint8Array(await Packer.toBuffer(new Document({ sections: [{ children }] })))
  },
  xlsx: async (grid) => {
    const rows = grid.map((cells) => cells.map((cell) => cell && { value: cell.text, rowSpan: cell.rows }))
    return new Uint8Array(await (await writeExcelFile([[TITLE], ...rows]).toBlob()).arrayBuffer())
  },
  html: (grid) => {
    const rows = ownCells(grid).map((cells) =>
      cells
        .map(({ text, rows: span }) => `<td rowspan="${span}">${text.replaceAll('\n', '<br>')}</td>`)
        .join(''),
    )
    return `<html><body><h1>${TITLE}</h1><table><tr>${rows.join('</tr><tr>')}</tr></table></body></html>`
  },
  tabs: (grid) => tabbed(grid.map((cells) => cells.map((cell) => cell?.text ?? ''))),
  'tabs without merged cells': (grid) => tabbed(ownCells(grid).map((cells) => cells.map(({ text }) => text))),
}

test('a generated schedule gives its items in every format, with no question', () =>
  fc.assert(
    fc.property(schedule, async (one) => {
      const items = one.months.flatMap(({ month, rows }) =>
        rows.flatMap(({ tasks }) => tasks.map((task) => `${month} ${task}`)),
      )
      for (const [format, write] of Object.entries(FORMATS)) {
        const { plan, questions } = await importOf(await write(gridOf(one)))
        expect(
          plan.monthly.map(({ months, task }) => `${months.join()} ${task}`),
          format,
        ).toEqual(items)
        expect(questions, format).toEqual([])
      }
    }),
    { seed: FIRST_SEED, numRuns: sampled(25, 1000) },
  ))
