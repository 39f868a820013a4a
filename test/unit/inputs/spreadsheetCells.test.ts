import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import writeExcelFile from 'write-excel-file/universal'
import { readPlan } from '#shared/reading/reader/read.ts'
import { importOf } from '../../harness/importing.ts'
import { entryWith, planOf, rowsIn, tableOf, written } from '../../harness/operations.ts'
import { oldRejections } from '../../harness/verdicts.ts'

const csv = (task: string) => importOf(`时间,内容,经费\n9月,"${task}",900\n10月,棋赛,200`, 'a.csv')

describe('a cell with a line break', () => {
  test.each([
    '参观博物馆\n并座谈交流',
    '慰问退休职工\n及其家属',
    'Visit the museum\nand have lunch',
    'Museum visit\n& lunch',
  ])('is one task if its second line goes on with the first: %j', async (task) => {
    expect((await csv(task)).plan.monthly).toMatchObject([{ quote: task, amount: { value: 900 } }, {}])
  })

  test('lists two tasks if each line can stand alone', async () => {
    expect((await csv('参观博物馆\n及时慰问病号')).items).toEqual([
      '9 参观博物馆',
      '9 及时慰问病号',
      '10 棋赛',
    ])
  })

  test.each([
    [['参观博物馆', '并座谈交流'], 1],
    [['并座谈交流'], 2],
  ])('[O5] where an earlier release dropped %j, the table has %i rows', async (quotes, count) => {
    const { front, blocks } = await csv('参观博物馆\n并座谈交流')
    const { id: block } = blocks.find(({ text }) => text.includes('\n')) ?? expect.unreachable()
    const decisions = oldRejections(quotes.map((quote) => ({ block, quote })))
    expect(readPlan({ ...front, decisions }, blocks).monthly).toHaveLength(count)
  })
})

const asked = (quote: string) => [{ quote, reason: 'partial', isDecided: false }]

describe('a spreadsheet’s error', () => {
  test.each(['#DIV/0!', '#N/A', '#NAME?', '#溢出!', 'Err:502', '####'])(
    '%s as a task’s budget is asked about',
    async (error) => {
      const { plan } = await importOf(
        `When,Task,Owner,Budget\nMay,Quiz,${error},${error}\nJune,Picnic,Mia,£80`,
        'a.csv',
      )
      expect(plan.budget?.leftOut).toMatchObject(asked(error))
      expect(plan.monthly).toMatchObject([{ amount: null, owners: [] }, { amount: { value: 80 } }])
    },
  )

  test('is answered by entering the budget, or by leaving it out', () => {
    const text = planOf(tableOf('时间|内容|经费', '5月|棋赛|#REF!', '6月|春游|300'))
    const entered = written(text, {
      type: 'set',
      entry: entryWith(text, '棋赛'),
      changes: { budget: '200元' },
    })
    expect(rowsIn(entered).map(({ cost }) => cost?.value)).toEqual([200, 300])
    expect(entered.plan.budget).toBeUndefined()
    const sum = text.plan.budget?.leftOut[0] ?? expect.unreachable()
    expect(written(text, { type: 'sum', sum, as: 'leftOut' }).plan.budget?.leftOut).toMatchObject([
      { isDecided: true },
    ])
  })

  test('in a table of costs is asked about once, and counts as what she enters', () => {
    const text = planOf(`一、经费预算${tableOf('项目|金额', '奖品|#VALUE!', '场地|300', '合计|#VALUE!')}`)
    expect(text.plan.budget?.leftOut).toMatchObject(asked('#VALUE!'))
    const sum = text.plan.budget?.leftOut[0] ?? expect.unreachable()
    const { costs } = written(text, { type: 'sum', sum, as: 'cost', total: '150元' }).plan
    expect(costs?.map(({ amount }) => amount.value)).toEqual([150, 300])
  })

  test('is kept from an .xlsx', async () => {
    const data = [
      ['时间', '内容', '经费'],
      ['5月', '棋赛', 777],
      ['6月', '春游', 300],
    ]
    const files = unzipSync(new Uint8Array(await (await writeExcelFile(data).toBlob()).arrayBuffer()))
    const path = 'xl/worksheets/sheet1.xml'
    const xml = strFromU8(files[path] ?? new Uint8Array())
    files[path] = strToU8(xml.replace(/<c r="C2".*?<\/c>/u, '<c r="C2" t="e"><f>1/0</f><v>#DIV/0!</v></c>'))
    expect((await importOf(zipSync(files))).plan.budget?.leftOut).toMatchObject(asked('#DIV/0!'))
  })
})
