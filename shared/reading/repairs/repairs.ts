import { splitSideCells } from './sideCells.ts'
import { joinWrappedLines } from './wrappedLines.ts'
import { withoutBullets } from './bulletLines.ts'
import { joinCellLines } from './cellLines.ts'
import { partedHeadings } from './gluedHeadings.ts'
import { splitGluedMonths } from './gluedMonths.ts'
import { joinTimeLines } from '../phrases/clock.ts'
import { joinClosedRows } from './closedRows.ts'
import { restoreLineBreaks } from './lostLineBreaks.ts'
import { uprightWords } from './uprightWords.ts'
import { joinRecords } from '../items/records.ts'
import type { Line, MarkedHeadings } from '../lines.ts'

type Repair = {
  name: string
  apply: (lines: readonly Line[], marked: MarkedHeadings) => readonly Line[]
  example: string
}

/** Undo what copying did to a layout, in this order. They split and join lines and keep every character. */
export const REPAIRS: readonly Repair[] = [
  {
    name: 'bullet on every line',
    apply: withoutBullets,
    example:
      '- 一、目标\n- 办好食堂。\n- 二、措施\n- 走访职工。\n- 三、安排\n- 四月：棋赛\n- 五月：春游\n- 六月：总结',
  },
  {
    name: 'lost line ends',
    apply: restoreLineBreaks,
    example: '一、目标 办好食堂。 二、措施 走访职工。 '.repeat(20),
  },
  {
    name: 'glued heading',
    apply: partedHeadings,
    example: '（一）管好经费。定期公布。（二）办好小报。\n（三）关心病号。',
  },
  { name: 'vertical text', apply: uprightWords, example: '四\n月' },
  {
    name: 'rows closed by bars',
    apply: joinClosedRows,
    example: '时间 |\n事项 |\n|\n4月 |\n棋赛 |\n|\n5月 |\n春游 |\n|',
  },
  {
    name: 'cell per line',
    apply: joinCellLines,
    example: '序号\n时间\n内容\n1\n4月\n棋赛\n2\n5月\n春游\n3\n6月\n总结',
  },
  { name: 'labelled fields', apply: joinRecords, example: '时间：4月\n内容：棋赛\n时间：5月\n内容：春游' },
  { name: 'time below its task', apply: joinTimeLines, example: '1、晨跑\n7:00-7:30' },
  {
    name: 'wrapped sentence',
    apply: joinWrappedLines,
    example: '工会委员分头走访困难职工，做到每\n月一次。',
  },
  { name: 'glued month', apply: splitGluedMonths, example: '41、棋赛\n51、春游\n61、总结' },
  {
    name: 'cells beside a schedule',
    apply: splitSideCells,
    example: '文\t4月：棋赛\n体\t5月：春游\n会\t6月：总结',
  },
]
