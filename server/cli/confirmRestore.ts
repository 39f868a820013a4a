import type { MissingFile, Undone } from '#shared/wire/restore.ts'
import { localDate } from '../lib/localDate.ts'
import { tr } from '../lib/locale.ts'
import { cliError } from './command.ts'
import { confirms, type Terminal } from './confirms.ts'

function describe({ kind, committee, subject, at, isVoid }: Undone): string {
  const date = at === null ? '?' : localDate(new Date(at))
  const sentences = {
    committee: tr(
      '备份里没有这个工会，它的全部内容都将撤下',
      'the backup lacks this committee, so all of it goes',
    ),
    plan: tr(`${date} 新建的文档不在备份里：`, `the backup lacks a document made on ${date}: `),
    adoption: tr(`${date} 通过的计划将回到未通过：`, `the adoption of ${date} is undone: `),
    correction: tr(`${date} 的更正将被撤销：`, `the correction of ${date} is undone: `),
  }
  const note = isVoid ? tr('（更正后，通过已无效）', ' (a correction has made its adoption void)') : ''
  // Names and titles are users' text, and must not steer the terminal.
  return `  [${committee}] ${sentences[kind]}${subject}${note}`.replaceAll(/\p{Cc}/gu, ' ')
}

export const describeMissing = (missing: readonly MissingFile[]): string =>
  [
    tr(
      `这份备份缺少 ${missing.length} 个照片或附件：`,
      `${missing.length} of the backup’s photos or attachments are missing or damaged:`,
    ),
    ...missing.map(({ title, plan, name, hash }) =>
      `  ${[title, `/plan/${plan}`, name, hash].filter(Boolean).join(' ')}`.replaceAll(/\p{Cc}/gu, ' '),
    ),
  ].join('\n')

/** Lists what a restore would undo and lack. If there is any, it asks on a terminal, and throws CliError unless told yes. */
export async function confirmRestore(
  undone: readonly Undone[] | null,
  terminal: Terminal = { input: process.stdin, output: process.stderr },
  missing: readonly MissingFile[] = [],
): Promise<void> {
  if (undone?.length === 0 && missing.length === 0) return
  if (missing.length > 0) console.log(describeMissing(missing))
  if (undone === null)
    console.log(
      tr(
        '现在的数据读不全，无法列出恢复会撤销什么。备份之后的移出和清除，请恢复后核对。',
        'The current data cannot be read in full, so what would be undone is unknown. Check later removals and erasures afterwards.',
      ),
    )
  else if (undone.length > 0)
    console.log([tr('恢复这份备份后：', 'After restoring this backup:'), ...undone.map(describe)].join('\n'))
  if (terminal.input.isTTY !== true) return
  if (!(await confirms(tr('仍要恢复吗？输入 y 继续：', 'Restore anyway? [y/N] '), terminal)))
    throw cliError('已取消，原来的数据没有变。', 'Cancelled. The data is unchanged.')
}
