import type { Editor } from '@tiptap/core'
import { ChevronDown, ChevronUp } from 'lucide-react'
import type { Commenting } from '../../../editor/comments/commenting.ts'
import { passagesOfEditor, positionOfSpot, spanOfPlace } from '../../../editor/comments/passages.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { ariaKeys, keysLabel, type Shortcut } from '../../../lib/shortcuts.ts'
import { useShortcut } from '../../../lib/useShortcut.ts'
import { Button } from '../../../ui/Button.tsx'
import { besideWords } from './messages.ts'
import { type Card, cardBeyond } from './useCards.ts'

type Props = { commenting: Commenting; cards: readonly Card[]; chosen: Card | undefined }

/** The first unsettled card whose passage has the cursor or follows it. */
function cardAtCursor({ state }: Editor, cards: readonly Card[]): Card | undefined {
  const text = passagesOfEditor(state.doc)
  return cards.find(({ place, isUnsettled }) => {
    const span = isUnsettled ? spanOfPlace(text, place) : null
    return span !== null && positionOfSpot(text, span.to) >= state.selection.from
  })
}

/** Keys go to the next and the previous card. From the text, they start at the cursor. */
export function useStepKeys(editor: Editor, { commenting, cards, chosen }: Props): void {
  const go = (step: 1 | -1): void => {
    const isInText = editor.view.hasFocus()
    const from = isInText ? cardAtCursor(editor, cards) : chosen
    const next = isInText && step === 1 && from !== undefined ? from : cardBeyond(cards, from, step)
    if (next !== undefined) commenting.open(next.id)
  }
  const when = (): boolean => !editor.isDestroyed && cards.some(({ isUnsettled }) => isUnsettled)
  useShortcut('nextCard', () => go(1), { when })
  useShortcut('previousCard', () => go(-1), { when })
}

/** Previous and next, with "3 / 8" between them. */
export function Stepper({ commenting, cards, chosen }: Props) {
  const words = useMessages(besideWords)
  const unsettled = cards.filter(({ isUnsettled }) => isUnsettled)
  const turn = unsettled.findIndex((card) => card === chosen) + 1
  const button = (step: 1 | -1, label: string, keys: Shortcut) =>
    unsettled.length > 0 && (
      <Button
        variant="icon"
        aria-label={label}
        aria-keyshortcuts={ariaKeys(keys)}
        title={`${label} (${keysLabel(keys)})`}
        onClick={() => {
          const next = cardBeyond(cards, chosen, step)?.id
          if (next !== undefined) commenting.open(next)
        }}
      >
        {step === 1 ? <ChevronDown size={18} aria-hidden /> : <ChevronUp size={18} aria-hidden />}
      </Button>
    )
  if (unsettled.length === 0 && chosen?.thread?.resolved !== true) return null
  return (
    <nav className="row nowrap gap-1 comment-stepper" aria-label={words.steps}>
      {button(-1, words.previous, 'previousCard')}
      <span aria-live="polite">
        {turn > 0 ? `${turn} / ${unsettled.length}` : words.unsettled(unsettled.length)}
      </span>
      {button(1, words.next, 'nextCard')}
    </nav>
  )
}
