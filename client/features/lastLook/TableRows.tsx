import type { ReactNode } from 'react'
import type { TextReview } from '#shared/documents/lastLook/lastLook.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { type TableTarget, tableTarget } from '../check/tableTarget.ts'
import { lastLookWords } from './messages.ts'
import { excerpt, Row } from './Row.tsx'

type Props = Pick<TextReview, 'money' | 'unowned'> & { onTable: () => void }

const NAMED_ROWS = 3

/** Overspending, what the total still depends on, and work without an owner. None of them blocks the vote. */
export function TableRows({ money, unowned, onTable }: Props): ReactNode {
  const words = useMessages(lastLookWords)
  const language = useLanguage()
  const { overspent, isCombinationOpen, undecided } = money
  const row = (target: TableTarget, text: string): ReactNode => {
    const run = (): void => {
      onTable()
      tableTarget.set(target)
    }
    return (
      <Row tone="warn" action={{ name: words.toTable, run }}>
        {text}
      </Row>
    )
  }
  const [first] = unowned
  const titles = unowned.slice(0, NAMED_ROWS).map(({ cells }) => excerpt(cells.title))
  return (
    <>
      {overspent &&
        row(
          { kind: 'total' },
          words.overspent(
            showAmount(overspent.by, language),
            showAmount(overspent.stated, language),
            isCombinationOpen || undecided > 0,
          ),
        )}
      {isCombinationOpen && row({ kind: 'combination' }, words.combinationOpen)}
      {undecided > 0 && row({ kind: 'sums' }, words.undecidedSums(undecided))}
      {first &&
        row(
          { kind: 'cell', block: first.block, quote: first.entry.quote, column: 'owners' },
          words.unowned(unowned.length, titles),
        )}
    </>
  )
}
