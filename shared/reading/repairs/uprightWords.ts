import { valueOf } from '../../plan/numerals.ts'
import { joinLines, type Line } from '../lines.ts'

/** 时 / 间, 一 / 月: words of two characters that a narrow column of a table wrote one below the other. */

const NAMES = new Set(['时间', '時間', '月份', '日期', '序号', '序號', '内容', '內容', '备注', '備註'])

/** The lines with such words on one. */
export function uprightWords(lines: readonly Line[]): readonly Line[] {
  if (!lines.some(({ words }) => words.length === 1)) return lines
  const whole: Line[] = []
  for (let at = 0; at < lines.length; at++) {
    const pair = lines.slice(at, at + 2)
    const [first = '', second = ''] = pair.map(({ words }) => words)
    const month = second === '月' && first.length === 1 ? valueOf(first) : null
    if (first.length === 1 && (month !== null || NAMES.has(`${first}${second}`))) {
      whole.push({ ...joinLines(pair), ...(month === null ? {} : { month }) })
      at += 1
    } else whole.push(...pair.slice(0, 1))
  }
  return whole
}
