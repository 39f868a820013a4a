import type { ReactNode } from 'react'
import type { TextReview } from '#shared/documents/lastLook/lastLook.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { isAnsweredInText, type Question } from '#shared/questions/question.ts'
import { QUESTION_WORDS } from '#shared/questions/words.ts'
import { useMessages } from '../../i18n/messages.ts'
import { type TableTarget, tableTarget } from '../check/tableTarget.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { lastLookWords } from './messages.ts'
import { lastLookExcerpt, LastLookRow } from './LastLookRow.tsx'

type Leads = { onTable: () => void; onGo: (block: BlockId) => void }

const NAMED_ROWS = 3

/** None of these blocks the vote. */
function TableRow({
  target,
  text,
  onTable,
}: Pick<Leads, 'onTable'> & { target: TableTarget; text: string }): ReactNode {
  const { toTable } = useMessages(lastLookWords)
  const run = (): void => {
    onTable()
    tableTarget.set(target)
  }
  return (
    <LastLookRow tone="warn" action={{ name: toTable, run }}>
      {text}
    </LastLookRow>
  )
}

type KindsProps = Leads & Pick<TextReview, 'questions'> & { kinds: readonly Question['kind'][] }

/** One line for each kind of question. It leads to the first of them. */
function QuestionRows({ kinds, questions, onTable, onGo }: KindsProps): ReactNode {
  const words = useMessages(lastLookWords)
  return kinds.map((kind) => {
    const own = questions.filter((one) => one.kind === kind)
    const [question] = own
    if (question === undefined) return null
    const text = words.questions[kind](own.length, lastLookExcerpt(question.quote))
    return isAnsweredInText(question) ? (
      <LastLookRow key={kind} tone="warn" action={{ name: words.decide, run: () => onGo(question.block) }}>
        {text}
      </LastLookRow>
    ) : (
      <TableRow key={kind} target={{ kind: 'question', question }} {...{ text, onTable }} />
    )
  })
}

type MoneyProps = Leads & Pick<TextReview, 'overspending' | 'questions'>

/** Overspending, and what the total still depends on. */
export function MoneyRows({ overspending, questions, onTable, onGo }: MoneyProps): ReactNode {
  const { overspent } = useMessages(QUESTION_WORDS)
  return (
    <>
      {overspending && (
        <TableRow
          target={{ kind: 'total' }}
          text={overspent(sumText(overspending.excess), sumText(overspending.stated), overspending.isAtLeast)}
          onTable={onTable}
        />
      )}
      <QuestionRows kinds={['combination', 'wrong-total', 'sum']} {...{ questions, onTable, onGo }} />
    </>
  )
}

/** The table's other questions, and work without an owner. */
export function WorkRows({
  questions,
  unowned,
  onTable,
  onGo,
}: Leads & Pick<TextReview, 'questions' | 'unowned'>): ReactNode {
  const words = useMessages(lastLookWords)
  const [first] = unowned
  const titles = unowned.slice(0, NAMED_ROWS).map(({ cells }) => lastLookExcerpt(cells.title))
  return (
    <>
      <QuestionRows kinds={['doubt', 'work']} {...{ questions, onTable, onGo }} />
      {first && (
        <TableRow
          target={{ kind: 'cell', block: first.block, quote: first.entry.quote, column: 'owners' }}
          text={words.unowned(unowned.length, titles)}
          onTable={onTable}
        />
      )}
    </>
  )
}
