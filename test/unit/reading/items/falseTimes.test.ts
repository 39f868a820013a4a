import { expect, test } from 'vitest'
import writeExcelFile from 'write-excel-file/universal'
import { importOf } from '../../../harness/importing.ts'
import { tableOf } from '../../../harness/operations.ts'
import { itemsOf } from '../../../harness/reading.ts'

const tableItems = async (header: string, ...rows: string[]): Promise<string[]> =>
  (await importOf(`# 2027年工作计划\n${tableOf(header, ...rows)}`)).items

test.each([
  ['项目|具体任务||时间', '文体|5—1|棋赛|3月', '|5—2|歌会|9月'],
  ['代码|工作内容|时间', '2-1|棋赛|3月', '2-2|歌会|9月'],
  ['人数|工作内容|时间', '8-10|棋赛|3月', '4-6|歌会|9月'],
  ['People|Task|Date', '40|棋赛|3月', '25|歌会|9月'],
])('the numbers under %s are neither dates nor owners', async (header, ...rows) =>
  expect(await tableItems(header, ...rows)).toEqual(['3 棋赛', '9 歌会']),
)

test('consecutive days under a time header are dates', async () =>
  expect(await tableItems('日期|工作内容', '5.1|棋赛', '5.2|歌会')).toEqual(['5 棋赛', '5 歌会']))

test.each([
  ['冬季组织一次长跑。', [' 冬季组织一次长跑']],
  ['安全月举办一次演练。', []],
  ['坚持月召开一次例会。', [' month 坚持月召开一次例会']],
  ['坚持周检查一次。', [' week 坚持周检查一次']],
  ['开好学期一次的座谈会。', [' half-year 开好学期一次的座谈会']],
])('the end of a word is no interval: %s', (line, items) =>
  expect(itemsOf(`2027年工作计划\n一、措施\n${line}`)).toEqual(items),
)

test.each([
  ['Replace the boiler by the end of Q3 2027.', ['9 late Replace the boiler by the end of Q3 2027']],
  ['Paint the hall in Q2.', ['4,5,6 Paint the hall']],
  ['Correct the figures in the Q2 report.', []],
  ['Bookings fell in Q4 2026.', []],
  ['October’s barn dance needs a band.', ['10 October’s barn dance needs a band']],
])('%s', (line, items) => expect(itemsOf(`Hall plan 2027\n${line}`)).toEqual(items))

const ROWS = 'Date,Task\n2027-05-08,Book sale'

test.each([
  ['Last saved: 3 August 2027', 1],
  ['Figures as at 3 January 2027', 1],
  ['Snapshot 2027-01-03', 1],
  ['Barn dance: 9 January 2027', 2],
  ['Barn dance: 2027-10-09', 2],
])('with "%s" above its header, a table of one row gives %i items', async (note, count) =>
  expect((await importOf(`Hall plan 2027\nDraft\n${note}\n${ROWS}`, 'plan.csv')).items).toHaveLength(count),
)

test('a dated note on another sheet is no item', async () => {
  const sheets = Object.entries({
    Events: ROWS,
    About: 'Generated on 3 January 2027\nAsk Ann for changes',
  }).map(([sheet, rows]) => ({
    sheet,
    data: rows.split('\n').map((row) => row.split(',').map((value) => ({ value }))),
  }))
  const file = await writeExcelFile(sheets).toBlob()
  expect((await importOf(new Uint8Array(await file.arrayBuffer()))).items).toEqual(['5 Book sale'])
})
