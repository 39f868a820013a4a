/** Asks whether a row is work at all: "We do not meet in August". The typed plan keeps it until the author answers. */
import { hasAnswer } from '#shared/plan/answers.ts'
import { fieldsIn, isFieldLine } from '#shared/plan/fields.ts'
import { memoize } from '#shared/plan/memoize.ts'
import { isMarked } from '#shared/plan/readAs.ts'
import { asReadKey, verdictKey } from '#shared/plan/verdicts.ts'
import type { Entry } from '#shared/reading/budget/total.ts'
import { remarkSign } from '#shared/reading/reader/items/remarks.ts'
import { namesWork } from '#shared/reading/reader/items/workWords.ts'
import { hasOtherLabel } from '#shared/reading/reader/phrases/details.ts'
import { isOpenAnswer } from '#shared/reading/reader/values/open.ts'
import { parseTime } from '#shared/reading/reader/values/time.ts'
import type { TaskRow, TaskTable } from '#shared/reading/table/table.ts'
import { entryPlace } from './entryPlace.ts'
import { type Answer, confirming, type QuestionOf, type ReadPlan } from './question.ts'

/** A verdict that a row is work. It outlasts a change of the row's fields. */
const workKey = (entry: Entry): string =>
  verdictKey({
    block: entry.block,
    quote: 'task' in entry ? (entry.title ?? entry.task) : entry.metric,
    metric: 'work',
  })

/** The same about a line. It holds for the line's only row, however that is reworded. */
const lineWorkKey = ({ block }: Entry): string => `${block} work`

/** "Timing: June", 待定: the words give values, and name nothing. */
function hasNoTitle(words: string): boolean {
  const value = hasOtherLabel(words) && !namesWork(words) ? words.replace(/^\w+: /u, '') : words
  const time = parseTime(value)
  return isFieldLine(words) || isOpenAnswer(words) || (time !== null && !time.dates[0]?.isFestival)
}

const readsAsRemark = memoize(
  (words): boolean => hasNoTitle(words) || (fieldsIn(words).length === 0 && remarkSign(words) !== undefined),
)

/** A test for the rows of this text. */
function remarkTest({ blocks }: ReadPlan, rows: readonly TaskRow[]): (row: TaskRow) => boolean {
  const cells = new Set(blocks.flatMap(({ id, cell }) => (cell ? id : [])))
  const hasSections = rows.filter(({ section }) => section !== null).length > rows.length / 2
  return ({ entry, section, months }) => {
    if (cells.has(entry.block)) return false
    // 【项目安排】 takes the times of all the tasks below it.
    const isGroup = section?.level === 1 && section.block === entry.block && months.length > 2
    const isBare = entry.owners.length === 0 && !entry.amount
    // Above the first section, a date or a figure is more often background.
    const isOpening = hasSections && section === null && entry.source === 'prose' && isBare
    return 'task' in entry
      ? isOpening || isGroup || (readsAsRemark(entry.quote) && (isBare || hasNoTitle(entry.quote)))
      : (isOpening && entry.comparator === '=') ||
          (section?.kind === 'budget' && entry.source === 'prose' && isBare)
  }
}

/** She had dropped the row, and its line has since changed beyond recognition. */
const isReworded = ({ doubt }: Entry): boolean => doubt?.reason === 'reworded'

export function workQuestions(text: ReadPlan, { rows }: TaskTable): QuestionOf<'work'>[] {
  const mayBeRemark = remarkTest(text, rows)
  const { verdicts = {} } = text.front ?? {}
  const byBlock = Map.groupBy(rows, ({ block }) => block)
  const isKept = ({ entry, block, kind }: TaskRow): boolean =>
    hasAnswer(verdicts, block, kind === 'goal' ? 'goal' : 'item') ||
    [workKey(entry), verdictKey(entry)].some((key) => verdicts[key] === 'right') ||
    (byBlock.get(block)?.length === 1 && verdicts[lineWorkKey(entry)] === 'right')
  return rows
    .filter((row) => !isMarked(row.entry) && (isReworded(row.entry) || (mayBeRemark(row) && !isKept(row))))
    .map((row) => ({ kind: 'work', ...entryPlace(row) }))
}

export const workAnswers = ({ entry, ref }: QuestionOf<'work'>): Answer[] => [
  { name: 'drop', operation: { type: 'drop', entry: ref } },
  {
    name: 'keepRow',
    change: confirming(workKey(entry), lineWorkKey(entry), ...(isReworded(entry) ? [asReadKey(entry)] : [])),
  },
]
