import type { Editor } from '@tiptap/core'
import { type ReactNode, useCallback, useSyncExternalStore } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { NODES } from '#shared/text/schema.ts'
import { blockAtCursor, depthOfBlock } from '../../editor/commands/passages.ts'
import { usePlanSelector } from '../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ariaKeys, keysLabel } from '../../lib/shortcuts.ts'
import { rowOffers } from '#shared/reading/table/rowOffers.ts'
import { blocksOfLine, giveAnswer } from '../answers/giveAnswer.ts'
import { type LineAnswer, lineOperations, lineSubject } from '../answers/lines.ts'
import { answerWords } from '../answers/messages.ts'
import { useBeside } from '../fieldEditor/useBeside.ts'
import { rowsByBlock } from '../table/rows.ts'
import { chipWords } from './messages.ts'
import { chipSumsOf } from './sumChips.ts'

function elementOfLine({ view, state }: Editor): Node | null {
  const depth = depthOfBlock(state)
  return depth === 0 ? null : view.nodeDOM(state.selection.$from.before(depth))
}

/** The cursor rests in the title until she puts it somewhere. */
const chosenBlock = ({ state }: Editor): BlockId | null =>
  state.selection.$from.parent.attrs['level'] === 0 ? null : blockAtCursor(state)

/** In a table, a sum that is left out has no chip that leads to the line menu. */
function hasSumChips(typed: TypedPlanState, block: BlockId): boolean {
  const isCell = blocksOfLine(typed, block)[0]?.cell !== undefined
  return (chipSumsOf(typed).get(block) ?? []).some(({ state }) => !isCell || state !== 'leftOut')
}

/** A line with a sum or an offer has chips, and they lead to the same menu. */
const hasNoChips = (typed: TypedPlanState, block: BlockId): boolean =>
  !typed.front.summary &&
  !typed.isWordsOnly &&
  rowsByBlock(typed)(block).length === 0 &&
  !hasSumChips(typed, block) &&
  !blocksOfLine(typed, block).some((one) => rowOffers(typed, one).length > 0) &&
  lineSubject(typed, block).lines.length > 0

/** These have buttons of their own, which saves the click that opens the menu. */
const KINDS = ['goal', 'monthlyItem'] as const

/** If the answer is refused, the menu opens, and says why when she tries it there. */
function makeRow(editor: Editor, block: BlockId, kind: LineAnswer): void {
  const typed = typedPlanOf(editor.state)
  const operations = typed ? lineOperations(typed, lineSubject(typed, block), kind) : []
  if (!typed || giveAnswer(editor, typed, [block], operations) !== null) editor.emit('lineMenu', null)
}

function OfferButton({ editor, block }: { editor: Editor; block: BlockId }): ReactNode {
  const { readAs, lines } = useMessages(answerWords)
  const { becomeRow, become } = useMessages(chipWords)
  const { noted } = useMessages(commonWords)
  const ref = useBeside(editor, elementOfLine)
  const { $from } = editor.state.selection
  const isHeading = $from.parent.type.name === NODES.heading
  const isCell = $from.depth > 1 && $from.node(-1).type.spec['tableRole'] !== undefined
  const label = noted(becomeRow, readAs(lines.plain))
  return (
    <div ref={ref} className="line-offer" data-in={isHeading ? 'heading' : isCell ? 'cell' : 'line'}>
      {KINDS.map((kind) => (
        <button
          key={kind}
          type="button"
          className="row-chip offer-kind"
          data-words={become(lines[kind])}
          aria-label={become(lines[kind])}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => makeRow(editor, block, kind)}
        />
      ))}
      <button
        type="button"
        className="row-chip"
        data-words={isHeading ? '＋' : becomeRow}
        title={noted(readAs(lines.plain), keysLabel('lineMenu'))}
        aria-label={label}
        aria-haspopup="menu"
        aria-keyshortcuts={ariaKeys('lineMenu')}
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => editor.emit('lineMenu', null)}
      />
    </div>
  )
}

/** Offers to make a row of the cursor's line. It stands outside the text, so it can come while she types there. */
export function LineOffer({ editor }: { editor: Editor }): ReactNode {
  const subscribe = useCallback(
    (listener: () => void) => {
      editor.on('transaction', listener)
      return () => void editor.off('transaction', listener)
    },
    [editor],
  )
  const block = useSyncExternalStore(subscribe, () => chosenBlock(editor))
  const isOffered = usePlanSelector(editor, (typed) => block !== null && hasNoChips(typed, block))
  return isOffered && block !== null && <OfferButton key={block} {...{ editor, block }} />
}
