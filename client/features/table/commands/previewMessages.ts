import { messages } from '../../../i18n/messages.ts'
import { plural } from '../../../i18n/readings.ts'

/** The preview of a paste into the task table. */
export const previewWords = messages({
  'zh-Hans': {
    title: '粘贴前请核对',
    summary: (cells: number, rows: number) =>
      `将${[cells > 0 && `修改${cells}格`, rows > 0 && `添加${rows}项`].filter(Boolean).join('，') || '保持原样'}。`,
    columns: '这些栏目贴到哪一栏？',
    whichColumn: (heading: string) => `“${heading}”贴到哪一栏`,
    questions: (rows: number) => `这${rows}项贴到哪里？`,
    whereTo: (title: string) => `“${title}”贴到哪里`,
    untitled: '（没有内容）',
    doubts: { namesake: '表里有同名的项。', gone: '这一项已从表里删除。' },
    add: { row: '添加为新的一项', goals: '添加为新的目标', costs: '添加到其他经费' },
    skip: '不粘贴',
    same: (row: string) => `就是：${row}`,
    rename: (row: string) => `改名，原为：${row}`,
    updates: (rows: number) => `按内容对上的${rows}项有改动`,
    blank: '（清空）',
    kept: (cells: number) => `有${cells}格在复制后改过，将保留新的内容。`,
    ignored: (columns: readonly string[]) => `任务表里没有对应的栏目，不粘贴：${columns.join('、')}。`,
    leftOut: (rows: number) => `有${rows}项不在这次粘贴里，原样保留`,
    paste: '粘贴',
  },
  en: {
    title: 'Check before pasting',
    summary: (cells, rows) =>
      `This ${
        [cells > 0 && `changes ${plural(cells, 'cell')}`, rows > 0 && `adds ${plural(rows, 'row')}`]
          .filter(Boolean)
          .join(' and ') || 'changes nothing'
      }.`,
    columns: 'Where do these columns go?',
    whichColumn: (heading) => `Where the column “${heading}” goes`,
    questions: (rows) => (rows === 1 ? 'Where does this row go?' : `Where do these ${rows} rows go?`),
    whereTo: (title) => `Where “${title}” goes`,
    untitled: '(no title)',
    doubts: {
      namesake: 'The table has a row with this title.',
      gone: 'This row was deleted from the table.',
    },
    add: { row: 'Add as a new row', goals: 'Add as a new goal', costs: 'Add to other costs' },
    skip: 'Do not paste',
    same: (row) => `Same as: ${row}`,
    rename: (row) => `Rename: ${row}`,
    updates: (rows) => `Changes to ${plural(rows, 'row')} found by title`,
    blank: '(cleared)',
    kept: (cells) => `Edits made to ${plural(cells, 'cell')} since you copied will be kept.`,
    ignored: (columns) => `Not pasted, because the table has no such column: ${columns.join(', ')}.`,
    leftOut: (rows) => `${plural(rows, 'row')} not in the paste will be kept`,
    paste: 'Paste',
  },
})
